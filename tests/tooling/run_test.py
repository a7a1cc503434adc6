"""What `./dev run` prints before a build and after it has opened the demo."""
import os
import re
import subprocess
import urllib.request

from sandbox import BUILD, SOURCE, Sandbox, main

PROGRAM = os.environ.get("USHER_BIN", BUILD / "usher")
SCRIPTS = "set -euo pipefail; source scripts/common.sh; source scripts/build.sh; need() { :; }\n"


class Run(Sandbox):
    def setUp(self):
        super().setUp()
        for name in ["scripts", "config", "README.md", "CMakePresets.json"]:
            (self.folder / name).symlink_to(SOURCE / name)

    def build(self):
        return self.call("bash", "-c", SCRIPTS + """jobs=1
            need_cluster() { :; }; has_web() { false; }; build_shop""")

    def test_the_build_time_is_announced_only_if_there_is_something_to_compile(self):
        self.write("CMakeLists.txt", """cmake_minimum_required(VERSION 4.4)
            project(small CXX)
            file(GLOB sources CONFIGURE_DEPENDS *.cpp)
            add_executable(usher ${sources})""")
        self.write("main.cpp", "int main() {}")
        self.write("other.cpp", "")
        self.assertRegex(self.build(), r"^== the first build takes \d+ to \d+ minutes on two cores")
        self.assertNotIn("minutes", self.build())
        self.write("other.cpp", "int changed;")
        self.assertRegex(self.build(), r"^== compiling 1 of 2 units; .* \d+ to \d+ minutes")

    def test_the_address_and_accounts_are_the_last_output_of_a_new_or_reopened_demo(self):
        (self.folder / "build/release").mkdir(parents=True)
        (self.folder / "build/release/usher").symlink_to(PROGRAM)
        script = SCRIPTS + "called_from=.; build_shop() { :; }; run --demo --listen 127.0.0.1:0"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        for _ in range(2):
            with subprocess.Popen(["bash", "-c", script], cwd=self.folder, text=True,
                                  env={"PATH": os.environ["PATH"]}, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT) as server:
                try:
                    ready = next(line for line in server.stdout if line.startswith("The demo"))
                    address = re.fullmatch(r"The demo is ready: (\S+)/shows\n", ready)[1]
                    with opener.open(f"{address}/api/shows") as shows:
                        self.assertIn(b"The Arena Tour", shows.read())
                finally:
                    server.terminate()
                accounts, following, *_ = server.stdout
            self.assertRegex(accounts, "buyer@example.com or seller@example.com .* demo-password")
            self.assertIn("stopping", following)


if __name__ == "__main__":
    main()
