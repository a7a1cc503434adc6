"""PNG files for tests."""
import struct
import zlib


def png(width=8, height=8, grey=0, rows=None):
    """Of one grey. With `rows`, the file claims its height but has only so many."""
    def chunk(kind, data):
        checksum = struct.pack(">I", zlib.crc32(kind + data))
        return struct.pack(">I", len(data)) + kind + data + checksum

    pixels = (b"\0" + bytes([grey]) * width) * (rows or height)
    return (b"\x89PNG\r\n\x1a\n"
            + chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0))
            + chunk(b"IDAT", zlib.compress(pixels, 1)) + chunk(b"IEND", b""))
