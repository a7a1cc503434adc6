"""The linters for new files, in a small source tree that has no git history."""
import json
import re
import shutil

from sandbox import GO, SOURCE, Sandbox, main

BAD_PYTHON = "import os\n"
UNTYPED_PYTHON = "def same(value):\n    return value\n"
LINT = """set -eo pipefail; source scripts/lint.sh
source_files | XDG_CACHE_HOME=$0/build/cache python3 -B scripts/lint/run.py "$@" """


class Lint(Sandbox):
    def setUp(self):
        super().setUp()
        self.need("git", "clang-format-22", "clang-tidy-22", "flake8", "mypy", "shellcheck")
        shutil.copytree(SOURCE / "scripts", self.folder / "scripts")
        for name in [".clang-format", ".clang-tidy", "tests/.clang-tidy", ".flake8", ".mypy.ini"]:
            self.write(name, (SOURCE / name).read_text())
        self.write(".gitignore", "/build/\n/scripts/\n/web\n")
        self.write("scripts/lint/baseline.txt", "base/old.hpp\nbench/old.py\n")
        self.write("build/release/compile_commands.json",
                   json.dumps([{"command": f"c++ -I{self.folder}"}]))

    def findings(self, *arguments):
        return self.call("bash", "-c", LINT, self.folder, *arguments, status=1)

    def assert_clean(self, *arguments, **options):
        return self.call("bash", "-c", LINT, self.folder, *arguments, **options)

    def test_a_file_that_has_passed_is_not_linted_again_in_any_clone(self):
        self.write("base/new.cpp", "int one() { return 1; }\n")
        self.assertIn("checking 1 files", self.assert_clean())
        clone = self.folder / "build/clone"
        shutil.copytree(self.folder, clone, ignore=shutil.ignore_patterns("build"))
        self.write(clone / "build/release/compile_commands.json",
                   json.dumps([{"command": f"c++ -I{clone}"}]))
        self.assertIn("checking 0 files; 1 have passed", self.assert_clean(cwd=clone))

    def test_a_file_is_linted_again_when_a_header_behind_its_includes_changes(self):
        self.write("base/old.hpp", "inline int divisor() { return 1; }\n")
        self.write("base/new.hpp", '#pragma once\n#include "base/old.hpp"\n')
        self.write("base/new.cpp", '#include "base/new.hpp"\nint f() { return 1 / divisor(); }')
        self.write("base/other.cpp", "int one() { return 1; }\n")
        self.assert_clean()
        self.write("base/old.hpp", "inline int divisor() { return 0; }\n")
        for _ in range(2):  # a failure is never remembered as a pass
            self.assertRegex(self.findings(), "(?s)checking 2 files; 1 have passed.*DivideZero")

    def test_a_file_is_linted_again_when_the_rules_change(self):
        self.write("tests/helper.py", "LONG_ENOUGH = 1\n")
        self.assert_clean()
        self.write(".flake8", "[flake8]\nmax-line-length = 10\n")
        self.assertIn("E501", self.findings())

    def test_a_file_outside_the_selection_does_not_count_as_passed(self):
        self.write("tests/bad.py", BAD_PYTHON)
        self.write("tests/good.py", "")
        selection = self.write("build/selection", "tests/good.py\ntests/deleted.py\n")
        self.assertIn("checking 1 files", self.assert_clean("--only", selection))
        self.assertIn("F401", self.findings())

    def test_formatting_is_checked_in_old_files_too(self):
        self.write("base/old.hpp", "int one();\n")
        self.assert_clean("--format")
        self.write("base/old.hpp", "int   one();\n")
        self.assertIn("base/old.hpp:1:4", self.findings("--format"))

    def test_old_and_moved_files_are_exempt_but_a_copy_is_not(self):
        old = self.write("bench/old.py", BAD_PYTHON)
        self.assert_clean()
        self.write("tests/old.py", BAD_PYTHON)
        self.assertIn("tests/old.py:1:1: F401", self.findings())
        old.unlink()
        self.assert_clean()

    def test_only_source_needs_type_annotations(self):
        self.write("tests/helper.py", UNTYPED_PYTHON)
        self.assert_clean()
        self.write("bench/tool", "#!/usr/bin/env python3\n" + UNTYPED_PYTHON)
        self.assertIn("missing a type annotation", self.findings())

    def test_a_shell_script_is_recognised_by_its_first_line(self):
        self.write("tests/tool", "#!/bin/sh\nls $1\n")
        self.assertIn("SC2086", self.findings())

    def test_clang_tidy_reports_new_sources_headers_and_tests_only(self):
        self.write("base/old.hpp", "int OldName();\n")
        self.write("base/new.cpp", '#include "base/old.hpp"\nint f(int n) { n = 0; return 1 / n; }')
        self.write("base/new.hpp", "int InHeader();\n")
        self.write("tests/new_test.cpp", "int InTest();\n")
        findings = self.findings()
        for expected in ["DivideZero", "InHeader", "InTest"]:
            self.assertIn(expected, findings)
        self.assertNotIn("OldName", findings)

    def test_files_may_share_a_local_name_but_must_compile(self):
        for name in ["a", "b", "c"]:
            self.write(f"base/{name}.cpp", "static int one() { return 1; }\n")
        self.assert_clean()
        self.write("base/d.cpp", "int two() { return unknown; }\n")
        self.assertIn("undeclared identifier", self.findings())

    def test_awaits_that_gcc_miscompiles_are_reported_in_old_and_new_files(self):
        text = (SOURCE / "tests/tooling/awaits.txt").read_text()
        marked = [number for number, line in enumerate(text.splitlines(), 1)
                  if line.endswith("// reported")]
        self.write("base/old.hpp", text + "int OldName();\n")
        self.write("tests/new_test.cpp", text)
        findings = self.findings()
        for name in ["old.hpp", "new_test.cpp"]:
            reported = re.findall(rf"{name}:(\d+):.*\[custom-miscompiled-await", findings)
            self.assertEqual(sorted(set(map(int, reported))), marked, name)
        self.assertNotIn("OldName", findings)

    def test_go_is_formatted_and_vetted(self):
        if not (GO / "usr").exists():
            self.skipTest("Go is not unpacked")
        (self.folder / "build/go").symlink_to(GO)
        self.write("tool/new.go", "package tool\n\nfunc f(n int) {   n = n }\n")
        findings = self.findings()
        self.assertIn("+func f(n int) { n = n }", findings)
        self.assertIn("self-assignment", findings)

    def test_typescript_outside_the_page_is_linted_and_type_checked(self):
        self.need("node", SOURCE / "web/node_modules/.bin/eslint")
        (self.folder / "web").symlink_to(SOURCE / "web")
        self.write("bench/new.ts", "const unused: number = 'text';\n")
        findings = self.findings()
        self.assertIn("no-unused-vars", findings)
        self.assertIn("TS2322", findings)


if __name__ == "__main__":
    main()
