"""The installed headers, the blog and the golden files of a release work unchanged."""
import shutil
import sys
from pathlib import Path

import surface

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tooling"))

from install_test import Project  # noqa: E402
from sandbox import SOURCE, main  # noqa: E402


class Released(Project):
    def recorded(self, name):
        files = sorted((SOURCE / "tests/compat/releases").glob(f"*/{name}"))
        self.assertTrue(files)
        return files

    def listed(self, name):
        return {line for file in self.recorded(name) for line in file.read_text().splitlines()}


class Files(Released):
    def test_no_golden_file_is_changed_or_removed(self):
        self.assertEqual(self.listed("golden.txt") - surface.golden_files(SOURCE), set())

    def test_every_header_is_installed_at_its_path(self):
        installed = surface.headers(self.install("--component", "development") / "include/usher")
        self.assertEqual(self.listed("headers.txt") - installed, set())


class Blog(Released):
    def test_the_blog_and_all_headers_compile_and_the_blog_runs(self):
        prefix = self.install()
        for archive in self.recorded("blog.tar.xz"):
            self.setUp()
            shutil.copytree(SOURCE / "tests/tooling/outside", self.folder / "project")
            shutil.unpack_archive(archive, self.folder / "project")
            headers = archive.with_name("headers.txt").read_text().split()
            # Last in the unity build, so that it supplies no header that the blog lacks.
            self.write("project/examples/blog/z_headers.cpp",
                       "".join(f'#include "{header}"\n' for header in headers))
            self.call("cmake", "-G", "Ninja", "-S", "project", "-B", "build",
                      f"-DCMAKE_PREFIX_PATH={prefix}", "-DCMAKE_UNITY_BUILD_BATCH_SIZE=0")
            self.build_and_use_blog()


if __name__ == "__main__":
    main()
