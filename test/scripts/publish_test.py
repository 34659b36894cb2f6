from harness import run
from machine import MachineTest

ECR = "123456789012.dkr.ecr.eu-west-1.amazonaws.com"


class PublishTest(MachineTest):
    def setUp(self):
        super().setUp()
        self.program("docker", '[[ $1 != login ]] || echo "password $(cat)"; echo "config of $1: ${DOCKER_CONFIG:-own}" >>"$HOME/calls"')
        self.program("aws", "[[ $1 == eks ]] || echo temporary")
        self.program("helm", 'echo "chart $RANDOM" >"${*: -1}/zkp-network-1.0.0.tgz"')
        self.write("scripts/deploy", '#!/bin/bash\necho "upgrade $KUBECONFIG" >>"$HOME/calls"\n').chmod(0o755)
        self.program("git", "echo abc")
        self.program("gh", "[[ $2 != view ]]")
        self.program("npm", 'case $1 in config) echo https://npm.example/ ;; publish) cat "${NPM_CONFIG_USERCONFIG:-/dev/null}" ;; esac')
        self.write("CHANGELOG.md")
        self.write("build/packages/package/package.json", '{"name": "any"}')
        tarballs = "tar -cz package | tee zkp-network-1.0.0.tgz zkp-network-go-1.0.0.tar.gz >zkp-network-linux-x64-1.0.0.tgz"
        run("sh", "-c", f"{tarballs}; sha256sum *.tgz >SHA256SUMS", cwd=self.root / "build/packages")

    def test_publishing_needs_neither_a_token_nor_a_registry_for_images(self):
        self.assertNotIn("_authToken", self.run_script("scripts/jobs/deploy/publish v1.0.0", NPM_TOKEN="", ZKP_REGISTRY=""))
        self.assertEqual([len(self.calls(start)) for start in ("docker", "npm publish", "gh release create")], [0, 2, 1])

    def test_publishing_uses_them_if_they_are_there(self):
        said = self.run_script("scripts/jobs/deploy/publish v1.0.0", NPM_TOKEN="secret", ZKP_REGISTRY="images.example")
        self.assertIn("//npm.example/:_authToken=secret", said)
        self.assertNotIn("secret", " ".join(self.calls("")))
        self.assertIn("docker push images.example/zkp:1.0.0", self.calls("docker"))

    def test_one_tag_names_the_images_of_both_cpus(self):
        for cpu in ("amd64", "arm64"):
            self.write(f"build/images/{cpu}.tar")
        self.run_script("scripts/jobs/deploy/publish v1.0.0 images", ZKP_REGISTRY="images.example")
        image = "images.example/zkp:1.0.0"
        self.assertEqual(
            [call for call in self.calls("docker") if image in call or "load" in call],
            [
                *(
                    call
                    for cpu in ("amd64", "arm64")
                    for call in (
                        f"docker load --input build/images/{cpu}.tar",
                        f"docker tag zkp:latest {image}-{cpu}",
                        f"docker push {image}-{cpu}",
                    )
                ),
                f"docker buildx imagetools create --tag {image} {image}-amd64 {image}-arm64",
            ],
        )

    def test_the_crate_that_users_name_comes_last_and_none_is_published_twice(self):
        for name in ("zkp-network", "zkp-network-linux-x64", "zkp-network-windows-x64"):
            self.write(f"build/packages/{name}-1.0.0/Cargo.toml")
            run("tar", "-czf", f"{name}-1.0.0.crate", f"{name}-1.0.0", cwd=self.root / "build/packages")
        self.program("cargo", 'if [[ $1 == info ]]; then [[ $3 == *linux* ]]; else echo "from ${PWD##*/}" >>"$HOME/calls"; fi')
        self.run_script("scripts/jobs/deploy/publish v1.0.0 crates")
        self.assertEqual(self.calls("from"), ["from zkp-network-windows-x64-1.0.0", "from zkp-network-1.0.0"])

    def test_a_draft_is_replaced_and_a_published_release_stays(self):
        for is_draft, expected in (("true", ["view", "delete", "create"]), ("false", ["view"])):
            self.program("gh", f"[[ $2 != view ]] || echo {is_draft}")
            self.run_script("scripts/jobs/deploy/publish v1.0.0 github")
            self.assertEqual([call.split()[2] for call in self.calls("gh release")], expected)

    def test_nothing_is_published_for_another_version_or_an_unknown_step(self):
        self.assertIn("not those of 2.0.0", self.run_script("scripts/jobs/deploy/publish v2.0.0", 1))
        self.assertIn("unknown step 'pypi'", self.run_script("scripts/jobs/deploy/publish v1.0.0 npm pypi", 1))
        self.assertEqual(self.calls(("helm", "npm", "gh")), [])

    def test_deploying_is_skipped_without_a_cluster(self):
        self.assertIn("ZKP_KUBECONFIG is not set", self.run_script("scripts/jobs/deploy/staging", 77, ZKP_REGISTRY="images.example"))
        self.assertEqual(self.calls("docker"), [])

    def test_the_chart_is_attached_beside_the_client_with_a_checksum(self):
        for _ in range(2):
            self.run_script("scripts/jobs/deploy/publish v1.0.0")
        self.assertIn("deployments/helm/zkp-network --version 1.0.0 --app-version 1.0.0", self.calls("helm package")[0])
        self.assertIn("packages/zkp-network-chart-1.0.0.tgz", self.calls("gh release create")[0])
        checked = run("sha256sum", "--check", "SHA256SUMS", cwd=self.root / "build/packages")
        self.assertEqual(checked.splitlines(), [f"zkp-network-{name}1.0.0.tgz: OK" for name in ("", "linux-x64-", "chart-")])

    def test_nothing_is_published_if_the_chart_is_faulty(self):
        self.program("helm", "exit 1")
        self.run_script("scripts/jobs/deploy/publish v1.0.0", 1, ZKP_REGISTRY="images.example")
        self.assertEqual(self.calls(("docker", "npm", "gh")), [])

    def deploy(self, registry, status=0, **settings):
        return self.run_script("scripts/jobs/deploy/staging", status, **{"ZKP_REGISTRY": registry, "ZKP_KUBECONFIG": "any", **settings})

    def test_without_a_password_docker_keeps_its_own_logins(self):
        for registry in ("images.example", f"{ECR}.example"):
            self.deploy(registry)
            self.assertEqual(self.calls(("docker login", "aws")), [])
            self.assertEqual(self.calls("config of push"), 4 * ["config of push: own"])

    def test_a_password_is_used_and_not_kept(self):
        self.assertIn("password fixed", self.deploy(ECR, ZKP_REGISTRY_USER="user", ZKP_REGISTRY_PASSWORD="fixed"))
        self.assertEqual(self.calls(("docker login", "aws")), [f"docker login --username user --password-stdin {ECR}"])
        self.assertNotIn("config of push: own", self.calls("config"))

    def test_ecr_gives_a_password(self):
        for host, request in (
            (ECR, "ecr get-login-password --region eu-west-1"),
            ("123456789012.dkr-ecr.us-east-2.on.aws", "ecr get-login-password --region us-east-2"),
            ("public.ecr.aws", "ecr-public get-login-password --region us-east-1"),
        ):
            self.assertIn("password temporary", self.deploy(f"{host}/team"))
            self.assertEqual(self.calls("aws"), [f"aws {request}"])
            self.assertEqual(self.calls("docker login"), [f"docker login --username AWS --password-stdin {host}"])
            self.assertNotIn("config of push: own", self.calls("config"))

    def test_eks_gives_the_kubeconfig(self):
        self.deploy(ECR, ZKP_KUBECONFIG="", ZKP_EKS_CLUSTER="staging")
        kubeconfig = self.calls("upgrade")[0].removeprefix("upgrade ")
        self.assertEqual(self.calls("aws eks"), [f"aws eks update-kubeconfig --name staging --kubeconfig {kubeconfig}"])

    def test_incomplete_or_ambiguous_settings_are_named(self):
        self.program("aws", "exit 253")
        for registry, settings, message in (
            (ECR, {}, "ZKP_AWS_ROLE"),
            ("images.example", {"ZKP_REGISTRY_USER": "user"}, "ZKP_REGISTRY_PASSWORD"),
            ("images.example", {"ZKP_EKS_CLUSTER": "staging"}, "both are set"),
        ):
            self.assertIn(message, self.deploy(registry, 1, **settings))
            self.assertEqual(self.calls(("docker", "upgrade")), [])
