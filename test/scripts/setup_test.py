from machine import MachineTest

backports = "etc/apt/sources.list.d/zkp-network-backports.list"

# It knows nothing before its first update, and backports only from a source. It does not have the package UNKNOWN.
apt_get = f"""
case $1 in
  update) cat {backports} >lists 2>/dev/null; exit "${{UPDATE_STATUS:-0}}" ;;
  indextargets) [[ ! -e lists ]] || echo file:/mirror/ ;;
  *) [[ -e lists && " $* " != *" $UNKNOWN "* ]] && printf '%s\\n' "$@" >>installed ;;
esac"""
apt_cache = '[[ -e lists && $2 != "$UNKNOWN" && ($2 != */* || -s lists) ]] && echo Filename: x'


class SetupTest(MachineTest):
    def setUp(self):
        super().setUp()
        self.write("etc/os-release", "VERSION_CODENAME=trixie")
        (self.root / backports).parent.mkdir(parents=True)
        self.write("installed")
        self.program("id", "echo 0")
        self.program("apt-get", apt_get)
        self.program("apt-cache", apt_cache)
        self.program("dpkg-query", "sed 's,/.*-backports$, 1~bpo,; s/^/installed /' installed")

    def listed(self, arguments):
        return set(self.run_script(f"scripts/setup --list {arguments}").split())

    def installed(self):
        return (self.root / "installed").read_text().split()

    def add_node(self, version):
        self.write(".python-version", "3.15\n")
        self.program("python3", "echo Python 3.15.0")
        self.program("cmake", "echo cmake version 4.10.1")
        self.program("node", f"echo {version}")
        self.program("npm", "mkdir -p node_modules")
        self.write("clients/js/package-lock.json")

    def test_a_group_has_only_what_it_needs(self):
        some = {"clang-19", "jq", "postgresql", "chromium", "prometheus", "qemu-user-static", "cppcheck"}
        self.assertEqual(self.listed("build") & some, {"clang-19"})
        self.assertEqual(self.listed("--build-only"), self.listed("build"))
        self.assertEqual(self.listed("package") & some, {"clang-19", "jq"})
        self.assertEqual(self.listed("test") & some, {"clang-19", "jq", "postgresql"})
        self.assertLess(some, self.listed(""))

    def test_each_release_has_its_names(self):
        for release, names in {
            "VERSION_CODENAME=bookworm": {"libboost1.81-dev", "libboost-url1.81-dev", "libraft-dev/bookworm-backports", "chromium"},
            "VERSION_CODENAME=trixie": {"libboost-dev", "libboost-url-dev", "libraft-dev", "chromium"},
            "VERSION_CODENAME=noble": {"libboost-dev", "libboost-url-dev", "libraft-dev"},
            "VERSION_CODENAME=wilma\nUBUNTU_CODENAME=noble": {"libboost-dev", "libboost-url-dev", "libraft-dev"},
        }.items():
            self.write("etc/os-release", release)
            self.assertEqual({name for name in self.listed("dashboard") if name.startswith(("libboost", "libraft", "chrom"))}, names)

    def test_debian_12_without_lists_gets_backports_from_its_mirror(self):
        self.write("etc/os-release", "VERSION_CODENAME=bookworm")
        self.write("installed", "libraft-dev\n")  # the older one
        self.run_script("scripts/setup build")
        self.assertEqual((self.root / backports).read_text(), "deb file:/mirror/ bookworm-backports main\n")
        self.assertIn("libraft-dev/bookworm-backports", self.installed())

    def test_a_mirror_without_backports_leaves_no_broken_source(self):
        self.write("etc/os-release", "VERSION_CODENAME=bookworm")
        said = self.run_script("scripts/setup build", 1, UNKNOWN="libraft-dev/bookworm-backports")
        self.assertIn("a source for bookworm-backports", said)
        self.assertFalse((self.root / backports).exists())

    def test_the_c_library_is_updated_before_the_first_build_and_not_after_it(self):
        for arguments in ("build", "build", "--debian-only test"):
            self.run_script(f"scripts/setup {arguments}")
            self.assertEqual(self.installed().count("libc6-dev"), 1)

    def test_another_source_may_be_broken(self):
        self.run_script("scripts/setup build", UPDATE_STATUS="100")
        self.assertIn("clang-19", self.installed())

    def test_a_user_needs_sudo_only_while_something_is_missing(self):
        self.program("id", "echo 1000")
        self.assertIn("needs root or sudo", self.run_script("scripts/setup build", 1))
        self.program("sudo", '"$@"')
        self.run_script("scripts/setup build")
        self.assertEqual(len(self.calls("sudo env")), 1)
        self.run_script("scripts/setup build")
        self.assertEqual(self.calls(("sudo", "apt")), [])

    def test_the_users_node_gets_its_packages_once_for_each_version(self):
        for version, times in [("v26.1.0", 1), ("v26.1.0", 0), ("v28.5.0", 1)]:
            self.add_node(version)
            self.run_script("scripts/setup package")
            self.assertEqual(len(self.calls("npm ci")), times)

    def test_a_missing_or_old_program_is_named_before_anything_is_installed(self):
        self.assertRegex(self.run_script("scripts/setup package", 1), "node 26 or later.*none.*nodejs=26")
        self.add_node("v24.20.2")
        self.assertRegex(self.run_script("scripts/setup package", 1), "node 26 or later.*24.20.2")
        self.add_node("v26.1.0")
        self.program("python3", "echo Python 3.9.2")
        self.assertRegex(self.run_script("scripts/setup bounds", 1), "python3 3.15 or later.*3.9.2")
        self.assertEqual(self.installed(), [])

    def test_other_systems_hear_what_is_missing_and_another_way(self):
        self.assertRegex(self.run_script("scripts/run", 1, UNKNOWN="clang-19"), "(?s)not find: clang-19\n.*docker compose")
        (self.root / "bin/apt-get").unlink()
        for name in ["ld.lld-19", "cmake", "ninja", "pkg-config", "protoc", "python3"]:
            self.program(name)
        self.assertRegex(self.run_script("scripts/run", 1), r"(?s)programs: clang\+\+-19\n.*libraft-dev.*docker compose")
        self.program("clang++-19")
        self.run_script("scripts/setup build")
        self.program("uname", "echo Darwin")
        self.assertRegex(self.run_script("scripts/run", 1), "(?s)need Linux.*docker compose")
