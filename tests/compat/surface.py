"""Lists the golden files, whose bytes a later release must still write and read."""
import hashlib
from pathlib import Path


def golden_files(checkout: Path) -> set[str]:
    """Each file's name and digest. Its folder may change."""
    return {f"{file.name} {hashlib.sha256(file.read_bytes()).hexdigest()[:16]}"
            for file in checkout.glob("tests/**/golden/**/*") if file.is_file()}
