"""A bucket in memory that fails in the ways that Amazon's documentation of S3 describes."""
import base64
import hashlib
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

PAGE = 2  # folders in one page of a list


def error(status, code):
    return status, f"<Error><Code>{code}</Code></Error>".encode()


class Bucket(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/bucket"
        self.objects = {}
        self.conditions = "honoured"  # or "refused" or "ignored"
        self.has_object_lock = False
        self.fault = lambda method, name: None  # may give the answer
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.05},
                         daemon=True).start()

    def folders(self):
        return sorted({name.split("/")[0] + "/" for name in list(self.objects) if "/" in name})

    def listing(self, query):
        rest = [each for each in self.folders() if each > query.get("start-after", [""])[0]]
        rows = "".join(f"<CommonPrefixes><Prefix>{each}</Prefix></CommonPrefixes>"
                       for each in rest[:PAGE])
        return 200, (f"<ListBucketResult><IsTruncated>{str(len(rest) > PAGE).lower()}"
                     f"</IsTruncated>{rows}</ListBucketResult>").encode()

    def put(self, name, body, headers):
        checksum = headers["Content-MD5"]
        if checksum and base64.b64decode(checksum) != hashlib.md5(body).digest():
            return error(400, "BadDigest")
        if self.has_object_lock and not checksum:
            return error(400, "InvalidRequest")
        if headers["If-None-Match"] and self.conditions == "refused":
            return error(501, "NotImplemented")
        if headers["If-None-Match"] and self.conditions == "honoured" and name in self.objects:
            return error(412, "PreconditionFailed")
        self.objects[name] = body
        return 200, b""

    def answer(self, method, target, body, headers):
        name = target.path.removeprefix("/bucket").removeprefix("/")
        if failure := self.fault(method, name):
            return failure
        if method == "PUT":
            return self.put(name, body, headers)
        if not name:
            return self.listing(parse_qs(target.query))
        return (200, self.objects[name]) if name in self.objects else error(404, "NoSuchKey")


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def serve(self):
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        status, text = self.server.answer(self.command, urlsplit(self.path), body, self.headers)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_PUT = serve

    def log_message(self, *_):
        pass
