"""Builds every stage of deploy/Dockerfile from source, and uses the shop in the image.

This compiles Usher again, so only `./dev test --release` runs it.
"""
import os
import subprocess
import tempfile
from pathlib import Path

from deploy_test import DEPLOY, SOURCE, Podman, run_alone


def certificate_options():
    """Lets npm in the build trust the same extra authorities as npm on this machine."""
    bundle = os.environ.get("NODE_EXTRA_CA_CERTS")
    if not bundle:
        return []
    return ["--volume", f"{bundle}:/extra-ca.crt:ro", "--env", "NODE_EXTRA_CA_CERTS=/extra-ca.crt"]


def main():
    with tempfile.TemporaryDirectory(prefix="usher-image-") as folder:
        podman = Podman(Path(folder))
        try:
            podman.make_bases()
            podman("tag", "docker.io/library/debian:12-slim", "docker.io/library/debian:12")
            subprocess.run([*podman.command, "build", "--pull=never", *certificate_options(),
                            "--file", DEPLOY / "Dockerfile", "--tag", "usher", SOURCE],
                           env=podman.environment, check=True)
            # The build succeeds without these two, but the image would lack clusters or the page.
            podman("run", "--rm", "--network=none", "--entrypoint=ls", "usher",
                   "/usr/lib/usher/libusher_raft.so", "/usr/share/usher/web/dist/index.html")
            run_alone(podman)
        finally:
            podman.clean()


if __name__ == "__main__":
    main()
