"""Searches a folder's files for what is left of a person."""
import hashlib
import secrets
from contextlib import suppress
from pathlib import Path


def rare_address() -> str:
    """Compression does not split a text that repeats nothing."""
    return f"{secrets.token_hex(12)}@example.com"


def files_with(folder: Path, *texts: bytes) -> list[str]:
    found = []
    for file in folder.rglob("*"):
        with suppress(IsADirectoryError, FileNotFoundError):
            content = file.read_bytes()
            if any(text in content for text in texts):
                found.append(str(file.relative_to(folder)))
    return found


def traces_of(address: str, folder: Path) -> list[str]:
    """The files with the address's local part, or with an unkeyed hash of the address."""
    hashed = (address, f"{len(address)}:{address}")
    return files_with(folder, address.split("@")[0][2:].encode(),
                      *(hashlib.sha256(each.encode()).digest()[:16] for each in hashed))
