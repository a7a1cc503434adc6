"""Which packages and tests ./dev selects, and how skipped tests are reported."""
import re

from sandbox import BUILD, SKIPPED, SOURCE, Sandbox, main


class Scripts(Sandbox):
    def on_system(self, release, command):
        return self.call("bash", "-ec", f"""source scripts/common.sh; source scripts/packages.sh
            system_release() {{ echo {release}; }}; {command}""", cwd=SOURCE)

    def test_each_debian_release_gets_its_own_go(self):
        for release, version in [("debian-12", "1.19"), ("debian-13", "1.24")]:
            packages = self.on_system(release, "packages_of cluster").split()
            self.assertEqual([name for name in packages if name.startswith("golang-1")],
                             [f"golang-{version}-go", f"golang-{version}-src"])
            self.assertIn("golang-etcd-server-dev", packages)

    def test_other_systems_are_pointed_to_the_container_once(self):
        self.assertEqual(self.on_system("fedora-41", "need; need").count("docker compose up"), 1)
        self.assertNotIn("docker", self.on_system("debian-13", "need"))

    def dev(self, command, status=0):
        """Runs a function of ./dev over three made-up tests, without installing or building."""
        self.write("build/release/CTestTestfile.cmake", """
            add_test(usual sh -c "echo counts=$USHER_TEST_LONG.")
            add_test(lengthy true)
            set_tests_properties(lengthy PROPERTIES LABELS long)
            add_test(cheap test ! -e mistake)
            set_tests_properties(cheap PROPERTIES LABELS check)""")
        return self.call("bash", "-euc", """jobs=1; unset USHER_TEST_LONG; mkdir -p build/lint
            for name in common test lint check; do source "$0/$name.sh"; done
            for f in need{,_cluster,_nats,_node,_linters,_test_programs} install_web configure
            do eval "$f() { :; }"; done
            check_format() { :; }
            compile() { echo "compiling ${*:3}."; }
            run_quick_linters() { echo "linting $(sort "$2" | xargs)."; }
            """ + command, SOURCE / "scripts", status=status)

    def test_long_tests_and_counts_need_the_long_option(self):
        quick = self.dev("test_all --verbose")
        self.assertIn("counts=.", quick)
        self.assertNotIn("lengthy", quick)
        full = self.dev("test_all --verbose --long")
        self.assertIn("counts=1.", full)
        self.assertIn("lengthy", full)

    def test_the_cheap_checks_run_once_and_before_the_build(self):
        output = self.dev("test_all")
        self.assertEqual(re.findall(r"Start +\d+: (\w+)", output), ["cheap", "usual"])
        self.assertRegex(output, r"\d:\d\d  build\n +\d+:\d\d  tests\n +\d+:\d\d  total\n$")
        self.write("build/release/mistake", "")
        output = self.dev("test_all", status=8)
        self.assertNotIn("compiling all", output)
        self.assertRegex(output, r"layering.* \(FAILED\)")

    def test_check_builds_no_product_and_lints_what_changed_since_it_last_passed(self):
        def commit(name):
            self.write(name, "")
            self.call("git", "add", ".")
            self.call("git", "-c", "user.name=test", "-c", "user.email=", "commit", "-m", name)

        self.write(".gitignore", "/build/\n")
        self.assertIn("linting .gitignore.", self.dev("check"))  # without git, everything
        self.call("git", "init")
        commit("edited.py")
        output = self.dev("check")
        self.assertEqual(re.findall("(?:compil|lint)ing.*", output),
                         ["compiling tidy_tests.", "linting ."])
        self.assertNotIn("usual", output)
        commit("committed.py")
        self.write("edited.py", "pass")
        self.write("untracked.py", "")
        self.assertIn("linting committed.py edited.py untracked.py.", self.dev("check"))

    def test_the_tested_program_is_a_copy_that_only_a_new_run_replaces(self):
        copy = ["cmake", f"-DFROM={self.folder}", f"-DTO={self.folder}/tested",
                "-P", SOURCE / "cmake/copy_servers.cmake"]
        self.write("usher", "#!/bin/sh\necho first").chmod(0o755)
        self.call(*copy)
        self.write("usher", "#!/bin/sh\necho second")
        self.assertEqual(self.call("tested/usher"), "first\n")
        self.call(*copy)
        self.assertEqual(self.call("tested/usher"), "second\n")

    def test_a_skipped_case_neither_passes_nor_hides_a_failure(self):
        fixture = BUILD / "tests/tooling/tooling_skip_fixture"
        self.call(fixture, "-tc=passes")
        self.assertIn("1 passed | 0 failed | 2 skipped",
                      self.call(fixture, "-tc=passes,skips", status=SKIPPED))
        self.call(fixture, status=1)


if __name__ == "__main__":
    main()
