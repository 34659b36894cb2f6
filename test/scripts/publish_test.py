import subprocess

from machine import MachineTest


class PublishTest(MachineTest):
    def setUp(self):
        super().setUp()
        self.program("docker", "[[ $1 != login ]] || cat >/dev/null")
        self.program("git", "echo abc")
        self.program("gh", "[[ $2 != view ]]")
        self.program("npm", 'case $1 in config) echo https://npm.example/ ;; publish) cat "${NPM_CONFIG_USERCONFIG:-/dev/null}" ;; esac')
        self.write("CHANGELOG.md")
        self.write("build/packages/package/package.json", '{"name": "any"}')
        subprocess.run("tar -cz package | tee zkp-network-1.0.0.tgz >zkp-network-linux-x64-1.0.0.tgz; sha256sum *.tgz >SHA256SUMS",
                       shell=True, cwd=self.root / "build/packages", check=True)

    def test_publishing_needs_neither_a_token_nor_a_registry_for_images(self):
        self.assertNotIn("_authToken", self.run_script("scripts/jobs/publish v1.0.0", NPM_TOKEN="", ZKP_REGISTRY=""))
        self.assertEqual([len(self.calls(start)) for start in ("docker", "npm publish", "gh release create")], [0, 2, 1])

    def test_publishing_uses_them_if_they_are_there(self):
        said = self.run_script("scripts/jobs/publish v1.0.0", NPM_TOKEN="secret", ZKP_REGISTRY="images.example")
        self.assertIn("//npm.example/:_authToken=secret", said)
        self.assertNotIn("secret", " ".join(self.calls("")))
        self.assertIn("docker push images.example/zkp:1.0.0", self.calls("docker"))

    def test_deploying_is_skipped_without_a_cluster(self):
        self.assertIn("ZKP_KUBECONFIG is not set", self.run_script("scripts/jobs/deploy", 77, ZKP_REGISTRY="images.example"))
        self.assertEqual(self.calls("docker"), [])
