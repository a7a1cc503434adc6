"""Stands in for Stripe's charges API: it takes its time, and charges a payment once."""
import asyncio
import json
from collections import Counter
from urllib.parse import parse_qs, urlsplit


async def read_message(reader: asyncio.StreamReader) -> tuple[list[str], dict[str, str], bytes]:
    """Of HTTP, either way: the words of its first line, its headers in lower case, its body."""
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
    headers = {name.lower(): value for name, _, value in (line.partition(": ") for line in lines)}
    return first.split(), headers, await reader.readexactly(int(headers.get("content-length", 0)))


class Gateway:
    def __init__(self, port: int, answer_seconds: float):
        self.port, self.answer_seconds = port, answer_seconds
        self.charges: dict[str, dict] = {}   # by payment
        self.calls: Counter[str] = Counter()

    async def start(self) -> asyncio.Server:
        return await asyncio.start_server(self.serve, "127.0.0.1", self.port)

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while True:
                (_, target, _), _, form = await read_message(reader)
                answer = json.dumps(self.answer(target, parse_qs(form.decode()))).encode()
                await asyncio.sleep(self.answer_seconds)
                writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%b" % (len(answer), answer))
        except (asyncio.IncompleteReadError, asyncio.CancelledError, OSError):
            writer.close()

    def answer(self, target: str, form: dict[str, list[str]]) -> dict:
        _, _, path, query, _ = urlsplit(target)
        self.calls[path] += 1
        if path == "/v1/charges/search":
            payment = parse_qs(query)["query"][0].split('"')[3]
            return {"data": [self.charges[payment]] if payment in self.charges else [],
                    "has_more": False}
        payment = form["metadata[payment]"][0]
        return self.charges.setdefault(payment, {
            "id": f"ch_{payment}", "object": "charge", "status": "succeeded", "paid": True,
            "metadata": {"payment": payment}})
