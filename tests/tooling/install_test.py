"""An installed Usher, and applications that are built outside its source tree."""
import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import subprocess
import time

from sandbox import BUILD, GO, HERE, SOURCE, Sandbox, main

WAIT_SECONDS = 60
HAS_RAFT = (BUILD / "libusher_raft.so").exists()


def request(port, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=WAIT_SECONDS)
    with contextlib.closing(connection):
        if body is None:
            connection.request("GET", path)
        else:
            connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, response.read().decode()


class Project(Sandbox):
    def install(self, *arguments):
        """Moves the installation afterwards: nothing may depend on the original prefix."""
        self.call("cmake", "--install", BUILD, "--prefix", self.folder / "staging", *arguments)
        return (self.folder / "staging").rename(self.folder / "prefix")

    @contextlib.contextmanager
    def serving(self, program, ready_path, *arguments):
        reserved = self.enterContext(socket.socket())
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        port = reserved.getsockname()[1]
        command = [program, "serve", "--data", "data", "--listen", f"127.0.0.1:{port}", *arguments]
        with subprocess.Popen(command, cwd=self.folder) as server:
            try:
                deadline = time.monotonic() + WAIT_SECONDS
                while True:
                    with contextlib.suppress(ConnectionError):
                        if request(port, ready_path)[0] == 200:
                            break
                    self.assertIsNone(server.poll(), "the server exited")
                    self.assertLess(time.monotonic(), deadline, "the server is not ready")
                    time.sleep(0.05)
                yield port
            finally:
                server.terminate()

    def configure_blog(self, *arguments):
        shutil.copytree(HERE / "outside", self.folder / "project")
        shutil.copytree(SOURCE / "examples/blog", self.folder / "project/examples/blog")
        self.call("cmake", "-G", "Ninja", "-S", "project", "-B", "build", *arguments)

    def configure_with_fetch_content(self):
        """Fetches from a repository made of the working tree, so no git history is needed."""
        self.need("git")
        repository = self.folder / "usher.git"
        self.call("git", "init", "--bare", "--initial-branch=main", repository)
        git = ["git", f"--git-dir={repository}", f"--work-tree={SOURCE}", "-c", "user.name=test",
               "-c", "user.email=test@localhost", "-c", "commit.gpgSign=false"]
        self.call(*git, "add", "--all")
        self.call(*git, "commit", "--message=snapshot")
        self.configure_blog(f"-DUSHER_GIT_URL={repository.as_uri()}", f"-DUSHER_GO={GO}",
                            "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_CXX_FLAGS_RELEASE=-O0")

    def build_and_use_blog(self):
        self.call("cmake", "--build", "build", "-j", os.environ.get("JOBS", "1"))
        self.assertEqual((self.folder / "build/libusher_raft.so").exists(), HAS_RAFT)
        with self.serving(self.folder / "build/blog", "/posts") as port:
            self.assertEqual(request(port, "/posts", {"title": "From outside"})[0], 201)
        with self.serving(self.folder / "build/blog", "/posts") as port:
            self.assertIn("From outside", request(port, "/posts")[1])


class Installed(Project):
    def setUp(self):
        super().setUp()
        self.prefix = self.install("--component", "Unspecified")

    def test_the_installed_page_is_served_unless_another_is_chosen(self):
        def page(*arguments):
            with self.serving(self.folder / "link", "/readyz", *arguments) as port:
                return request(port, "/")

        (self.folder / "link").symlink_to(self.prefix / "bin/usher")
        self.write("prefix/share/usher/web/dist/index.html", "the installed page")
        self.assertIn("the installed page", page()[1])
        self.assertEqual(page("--web", "")[0], 404)
        self.write("other/index.html", "another page")
        self.assertIn("another page", page("--web", "other")[1])
        self.write("web/dist/index.html", "the checkout's page")
        self.assertIn("the checkout's page", page()[1])

    def test_every_link_in_the_installed_docs_resolves(self):
        links = []
        for page in (self.prefix / "share/doc/usher").rglob("*.md"):
            prose = re.sub(r"(?ms)^ *```.*?^ *```|`[^`\n]*`", "", page.read_text())
            targets = re.findall(r'(?m)(?:\]\(|\b(?:src|href)="|^\[[^]]+\]: )([^)"#\s]+)', prose)
            links += [(page, target) for target in targets if ":" not in target]
        self.assertGreater(len(links), 20)
        self.assertEqual([f"{page.name}: {target}" for page, target in links
                          if not (page.parent / target).exists()], [])

    def test_the_man_page_and_the_service_name_installed_docs(self):
        for name in ["share/man/man1/usher.1", "lib/systemd/system/usher.service"]:
            for path in re.findall(r"share/doc/usher[\w/.-]*\w", (self.prefix / name).read_text()):
                self.assertTrue((self.prefix / path).exists(), f"{name}: {path}")

    def test_the_program_loads_the_installed_cpp_library_and_nothing_from_the_build(self):
        program = self.prefix / "bin/usher"
        search_paths = re.findall(r"\(R(?:UN)?PATH\).*\[(.*)]", self.call("readelf", "-d", program))
        self.assertEqual(search_paths, ["$ORIGIN/../lib/usher"])
        loaded = dict(re.findall(r"(\S+) => (\S+)", self.call("ldd", program)))
        for name in ["libstdc++.so.6", "libgcc_s.so.1"]:
            self.assertTrue((self.prefix / "lib/usher" / name).samefile(loaded[name]), name)

    def test_the_raft_library_has_no_simulation_code(self):
        if not HAS_RAFT:
            self.skipTest("the Raft library is not built")
        symbols = self.call("nm", "--dynamic", self.prefix / "lib/usher/libusher_raft.so")
        self.assertCountEqual(re.findall(r" T (core_\w+)", symbols),
                              ["core_new", "core_free", "core_turn"])


class Manual(Sandbox):
    def lay_out(self, source):
        self.call("cmake", f"-DSOURCE={source}", f"-DOUT={self.folder}/out",
                  "-P", SOURCE / "cmake/manual.cmake")
        return self.folder / "out"

    def test_the_tools_of_the_website_are_left_out(self):
        for name in ["README.md", ".vitepress/config.ts", ".vitepress/node_modules/a/README.md"]:
            self.write(f"docs/{name}", "")
        self.assertEqual(os.listdir(self.lay_out(self.folder)), ["index.md"])

    def test_links_follow_the_installed_layout(self):
        unchanged = "[a](../api.md#b) [c](#d) [e](https://example.com); x[0]; ${y} \\ é `[&](z)` ["
        for name in ["docs/api.md", "docs/a.png", "deploy/nginx.conf", "base/text.hpp"]:
            self.write(name, "")
        self.write("README.md", '[lab](docs/lab/) ![a](docs/a.png) <img src="docs/a.png">')
        self.write("docs/lab/page.md", "[up](../../README.md#run) [n](../../deploy/nginx.conf) "
                   "[text](../../base/text.hpp) " + unchanged)
        self.lay_out(self.folder)
        self.assertEqual((self.folder / "out/README.md").read_text(),
                         '[lab](lab/) ![a](a.png) <img src="a.png">')
        self.assertEqual((self.folder / "out/lab/page.md").read_text(),
                         "[up](../README.md#run) [n](../examples/nginx.conf) "
                         "text (`base/text.hpp` in the source tree) " + unchanged)


class FetchContentConfigure(Project):
    def test_only_the_runtime_would_be_built(self):
        self.configure_with_fetch_content()
        commands = self.call("ninja", "-C", "build", "-t", "commands", "all")
        self.assertIn("libusher_runtime.a", commands)
        self.assertNotIn("libusher_domain.a", commands)
        self.assertFalse((self.folder / "build/CPackConfig.cmake").exists())


class FetchContent(Project):
    def test_the_blog_builds_and_runs(self):
        self.configure_with_fetch_content()
        self.build_and_use_blog()


if __name__ == "__main__":
    main()
