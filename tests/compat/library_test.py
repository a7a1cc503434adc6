"""The installed library builds the blog, and what earlier programs stored stays readable."""
import json
import re
import shutil
import sys
from pathlib import Path

import surface

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tooling"))

from install_test import Project, request  # noqa: E402
from sandbox import SOURCE, main  # noqa: E402


def documented_headers():
    guide = (SOURCE / "docs/guides/your-own-application.md").read_text()
    rows = re.findall(r"(?m)^\| `([\w/]+)` \| `(.*\.hpp)` \|", guide)
    return {f"{folder}/{Path(name).name}" for folder, names in rows for name in names.split("`, `")}


class Files(Project):
    def test_no_golden_file_is_changed_or_removed(self):
        lists = (SOURCE / "tests/compat/releases").glob("*/golden.txt")
        released = {line for file in lists for line in file.read_text().splitlines()}
        self.assertTrue(released)
        self.assertEqual(released - surface.golden_files(SOURCE), set())

    def test_only_the_documented_headers_and_their_includes_are_installed(self):
        root = self.install("--component", "development") / "include/usher"
        files = [file for file in root.rglob("*") if file.is_file()]
        installed = {str(file.relative_to(root)) for file in files}
        included = {header for file in files
                    for header in re.findall(r'(?m)^#include "(.+?)"', file.read_text())}
        self.assertTrue(installed)
        self.assertEqual(installed, documented_headers() | included)


class Blog(Project):
    def test_the_blog_builds_against_the_installed_tree_and_opens_its_old_data(self):
        prefix = self.install()
        shutil.copytree(SOURCE / "tests/tooling/outside", self.folder / "project")
        shutil.copytree(SOURCE / "examples/blog", self.folder / "project/examples/blog")
        # Last in the unity build, so that it supplies no header that the blog lacks.
        self.write("project/examples/blog/z_headers.cpp",
                   "".join(f'#include "{header}"\n' for header in sorted(documented_headers())))
        self.call("cmake", "-G", "Ninja", "-S", "project", "-B", "build",
                  f"-DCMAKE_PREFIX_PATH={prefix}", "-DCMAKE_UNITY_BUILD_BATCH_SIZE=0")
        self.assertNotIn(f"-I{SOURCE} ", (self.folder / "build/build.ninja").read_text())
        self.build_and_use_blog()

        # A data directory that an earlier blog wrote, and its answers by path.
        shutil.rmtree(self.folder / "data")
        self.call("tar", "-xf", SOURCE / "tests/blog/old_data.tar.xz")
        answers = json.loads((self.folder / "answers.json").read_text())
        blog = self.folder / "build/blog"
        with self.serving(blog, "/posts") as port:
            for path, body in answers.items():
                self.assertEqual(request(port, path), (200, body))
            self.assertEqual(request(port, "/posts", {"title": "After the upgrade"})[0], 201)
        self.call(blog, "verify", "--data", "data")


if __name__ == "__main__":
    main()
