"""A loopback server that stands in for a webhook's receiver, and for Stripe without payments."""
import functools
import http.server
import threading


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith(("/v1/accounts/", "/v2/core/")):  # an account, or a link to it
            return self.answer(b'{"id":"acct_routes","url":"https://connect.example/link"}')
        self.send_response(204)
        self.end_headers()

    def do_GET(self):
        self.answer(b'{"object":"list","data":[],"has_more":false}')

    def answer(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


@functools.cache
def stand_in_url():
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"
