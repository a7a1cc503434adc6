"""Searches a folder's files for what is left of a person."""
import hashlib
import os
import secrets
from contextlib import suppress
from pathlib import Path

ATTEMPTS_MAX = 1000


def rare_address() -> str:
    """Compression does not split a text that repeats nothing."""
    return f"{secrets.token_hex(12)}@example.com"


def contents_of(folder: Path) -> dict[Path, bytes]:
    """Reads all files. It starts again if a running node adds or removes one meanwhile, because a
    flush or a compaction may have moved data to a file that was not read."""
    def listing() -> set[Path]:
        return {Path(parent, name) for parent, _, names in os.walk(folder) for name in names}

    for _ in range(ATTEMPTS_MAX):
        with suppress(FileNotFoundError):
            contents = {file: file.read_bytes() for file in sorted(listing())}
            if listing() == contents.keys():
                return contents
    raise AssertionError(f"the files in {folder} keep changing")


def files_with(folder: Path, *texts: bytes) -> list[str]:
    return [str(file.relative_to(folder)) for file, content in contents_of(folder).items()
            if any(text in content for text in texts)]


def traces_of(address: str, folder: Path) -> list[str]:
    """The files with the address's local part, or with an unkeyed hash of the address."""
    hashed = (address, f"{len(address)}:{address}")
    return files_with(folder, address.split("@")[0][2:].encode(),
                      *(hashlib.sha256(each.encode()).digest()[:16] for each in hashed))
