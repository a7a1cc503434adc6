"""Which packages and tests ./dev selects, and how skipped tests are reported."""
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

    def test_long_tests_and_counts_need_the_long_option(self):
        self.write("build/release/CTestTestfile.cmake", """
            add_test(usual sh -c "echo counts=$USHER_TEST_LONG.")
            add_test(lengthy true)
            set_tests_properties(lengthy PROPERTIES LABELS long)""")
        script = """source "$0"; jobs=1; unset USHER_TEST_LONG
            for f in need need_cluster need_nats need_seaweedfs find_nginx has_web say build
            do eval "$f() { :; }"; done
            test_all --verbose "$@" """
        quick = self.call("bash", "-ec", script, SOURCE / "scripts/test.sh")
        self.assertIn("counts=.", quick)
        self.assertNotIn("lengthy", quick)
        full = self.call("bash", "-ec", script, SOURCE / "scripts/test.sh", "--long")
        self.assertIn("counts=1.", full)
        self.assertIn("lengthy", full)

    def test_a_skipped_case_neither_passes_nor_hides_a_failure(self):
        fixture = BUILD / "tests/tooling/tooling_skip_fixture"
        self.call(fixture, "-tc=passes")
        self.assertIn("1 passed | 0 failed | 2 skipped",
                      self.call(fixture, "-tc=passes,skips", status=SKIPPED))
        self.call(fixture, status=1)


if __name__ == "__main__":
    main()
