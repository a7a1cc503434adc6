"""Builds every stage of deploy/Dockerfile from source, and uses the shop in the image.

This takes several minutes even with a warm compiler cache, so only `./dev test --release` runs it.
"""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from deploy_test import DEPLOY, SOURCE, Podman, need, run, run_alone


def dockerfile_options(folder):
    """Shares this machine's compiler cache and extra certificate authorities with the stages."""
    text, options = (DEPLOY / "Dockerfile").read_text(), []
    # In Podman 4.3, --env does not reach the commands of these stages.
    if bundle := os.environ.get("NODE_EXTRA_CA_CERTS"):
        text = text.replace(" AS tools\n", " AS tools\nENV NODE_EXTRA_CA_CERTS=/extra-ca.crt "
                            "MAMBA_SSL_VERIFY=/extra-ca.crt\n")
        options += ["--volume", f"{bundle}:/extra-ca.crt:ro"]
    cache = shutil.which("ccache") and run("ccache", "--get-config", "cache_dir").strip()
    if cache and Path(cache).is_dir():
        text = text.replace(" AS build\n",
                            " AS build\nENV CCACHE_DIR=/ccache CCACHE_BASEDIR=/usher\n")
        options += ["--volume", f"{cache}:/ccache"]
    (folder / "Dockerfile").write_text(text)
    return ["--file", folder / "Dockerfile", *options]


def make_micromamba_image(podman):
    """Stands in for the published image, so that no registry of images is needed."""
    context = podman.folder / "micromamba"
    context.mkdir()
    shutil.copy(shutil.which("micromamba"), context)
    (context / "Dockerfile").write_text("FROM scratch\nCOPY micromamba /bin/\n")
    podman("build", "--pull=never", "--tag", "docker.io/mambaorg/micromamba:2", context)


def main():
    need("micromamba")
    with tempfile.TemporaryDirectory(prefix="usher-image-") as folder:
        podman = Podman(Path(folder))
        try:
            podman.make_bases()
            make_micromamba_image(podman)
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
