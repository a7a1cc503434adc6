"""Builds every stage of deploy/Dockerfile from source, and uses the shop in the image.

This compiles Usher again, so only `./dev test --release` runs it.
"""
import os
import subprocess
import tempfile
from pathlib import Path

from deploy_test import DEPLOY, SOURCE, Podman, run_alone


def dockerfile_options(folder):
    """Lets npm in the page's stage trust the same extra authorities as npm on this machine."""
    original, copy = DEPLOY / "Dockerfile", folder / "Dockerfile"
    bundle = os.environ.get("NODE_EXTRA_CA_CERTS")
    if not bundle:
        return ["--file", original]
    # In Podman 4.3, --env does not reach that stage's commands.
    copy.write_text(original.read_text().replace(
        " AS page\n", " AS page\nENV NODE_EXTRA_CA_CERTS=/extra-ca.crt\n"))
    return ["--file", copy, "--volume", f"{bundle}:/extra-ca.crt:ro"]


def main():
    with tempfile.TemporaryDirectory(prefix="usher-image-") as folder:
        podman = Podman(Path(folder))
        try:
            podman.make_bases()
            podman("tag", "docker.io/library/debian:12-slim", "docker.io/library/debian:12")
            subprocess.run([*podman.command, "build", "--pull=never", "--tag", "usher",
                            *dockerfile_options(podman.folder), SOURCE],
                           env=podman.environment, check=True)
            # The build succeeds without these two, but the image would lack clusters or the page.
            podman("run", "--rm", "--network=none", "--entrypoint=ls", "usher",
                   "/usr/lib/usher/libusher_raft.so", "/usr/share/usher/web/dist/index.html")
            run_alone(podman)
        finally:
            podman.clean()


if __name__ == "__main__":
    main()
