"""Open pages: each reads the event stream, and comes back at another node when it ends."""
import heapq
import multiprocessing
import random
import resource
import select
import socket
import time

ADDRESSES = 200          # of loopback, so that the limit for one client is not met
RETRY_SECONDS = (2, 4)   # as a node tells its streams
PAUSE_SECONDS = 0.03     # between two looks: this shares the processors with the nodes


class Pages:
    """In a process of their own, from `with` to its end."""

    def __init__(self, count: int, port: int, next_port: int):
        self.count, self.port, self.next_port = count, port, next_port
        self.process = multiprocessing.Process(target=self.watch, daemon=True)

    def __enter__(self) -> "Pages":
        self.process.start()
        return self

    def __exit__(self, *_) -> None:
        self.process.kill()
        self.process.join()

    def watch(self) -> None:
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        poll, buffer = select.epoll(), bytearray(1 << 18)
        streams: dict[int, tuple[socket.socket, int]] = {}
        last_ids: dict[int, bytes] = {}
        due = [(0.0, page, self.port) for page in range(self.count)]
        while True:
            while due and due[0][0] <= time.monotonic():
                _, page, port = heapq.heappop(due)
                stream = open_stream(page, port, last_ids.get(page))
                streams[stream.fileno()] = stream, page
                poll.register(stream, select.EPOLLIN)
            for number, _ in poll.poll(0, self.count):
                stream, page = streams[number]
                if size := receive(stream, buffer):
                    if (seen := last_id_in(buffer, size)) is not None:
                        last_ids[page] = seen
                    continue
                streams.pop(number)[0].close()
                heapq.heappush(due, (time.monotonic() + random.uniform(*RETRY_SECONDS), page,
                                     self.next_port))
            time.sleep(PAUSE_SECONDS)


def open_stream(page: int, port: int, last_id: bytes | None) -> socket.socket:
    stream = socket.create_connection(("127.0.0.1", port),
                                      source_address=(f"127.0.0.{2 + page % ADDRESSES}", 0))
    stream.sendall(b"GET /api/events HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                   + (b"Last-Event-ID: " + last_id + b"\r\n" if last_id else b"") + b"\r\n")
    return stream


def receive(stream: socket.socket, buffer: bytearray) -> int:
    try:
        return stream.recv_into(buffer)
    except OSError:
        return 0


def last_id_in(buffer: bytearray, size: int) -> bytes | None:
    field = b"\nid: "
    begin = buffer.rfind(field, 0, size)
    end = buffer.find(b"\n", begin + 1, size)
    return bytes(buffer[begin + len(field):end]) if 0 <= begin < end else None
