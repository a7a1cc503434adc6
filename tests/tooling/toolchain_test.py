"""Which compiler, CMake and Node.js ./dev uses, and when it installs them."""
import re
import shutil

from sandbox import SOURCE, Sandbox, main

RECENT = {"c++": "16.2.0", "cmake": "cmake version 4.4.4", "node": "v26.1.0", "npm": "11.0.0"}


class Toolchain(Sandbox):
    def setUp(self):
        super().setUp()
        (self.folder / "bin").mkdir()
        for name in ["bash", "cat", "chmod", "grep", "ln", "mkdir", "realpath", "rm", "sort",
                     "uname"]:
            (self.folder / "bin" / name).symlink_to(shutil.which(name))
        for name, version in RECENT.items():
            self.program(name, f"echo {version}")

    def program(self, name, script):
        self.write(f"bin/{name}", f"#!/bin/sh\n{script}\n").chmod(0o755)

    def dev(self, command, status=0):
        script = f'source "$0/common.sh"; source "$0/toolchain.sh"; {command}'
        return self.call("bash", "-euc", script, SOURCE / "scripts",
                         env={"PATH": f"{self.folder}/bin"}, status=status)

    def test_recent_programs_on_the_path_are_used(self):
        self.assertEqual(self.dev("need_compiler; need_node"), "")
        self.program("c++", "echo 17")
        self.program("cmake", "echo cmake version 4.10.0")
        self.assertEqual(self.dev("need_compiler"), "")

    def test_without_micromamba_the_error_names_the_needed_version(self):
        for name, version, needed in [("node", "v25.9.0", "Node.js 26"), ("c++", "9", "GCC 16"),
                                      ("cmake", "cmake version 4.3.9", "CMake 4.4")]:
            self.program(name, f"echo {version}")
            self.assertIn(f"Usher needs {needed} or later",
                          self.dev("need_compiler; need_node", status=1))

    def test_only_an_old_or_missing_program_is_installed_and_only_once(self):
        self.program("micromamba", """echo "micromamba $*"; mkdir -p "$5/bin"
            ln -s "$PWD/bin/recent" "$5/bin/cmake" """)
        self.program("recent", f"echo {RECENT['cmake']}")
        (self.folder / "bin/cmake").unlink()
        output = self.dev("need_compiler; need_node; cmake --version")
        self.assertEqual(re.findall(r"--channel conda-forge (.*)", output), ["cmake=4.4"])
        self.assertIn(RECENT["cmake"], output)
        self.assertEqual(self.dev("need_compiler; need_node"), "")

    def test_the_build_files_require_the_same_versions(self):
        gcc, cmake, node = self.dev("echo $gcc_version $cmake_version $node_version").split()
        project = (SOURCE / "CMakeLists.txt").read_text()
        self.assertIn(f"VERSION_LESS {gcc})", project)
        self.assertIn(f"cmake_minimum_required(VERSION {cmake})", project)
        for folder in ["web", "examples/listener", "bench/peers", "docs/.vitepress"]:
            self.assertIn(f'"node": ">={node}"', (SOURCE / folder / "package.json").read_text())


if __name__ == "__main__":
    main()
