#include "http/front/stream_answer.hpp"

#include <utility>

#include "http/front/public_event.hpp"

namespace usher::http {

Response stream_answer(const Request& request, OpenStream stream) {
  if (const auto id = request.headers.find("Last-Event-ID"); id && !id->empty()) {
    stream.after = parse_cursor(*id);
    stream.is_lost = !stream.after;
  }
  Response response;
  response.header("Content-Type", "text/event-stream; charset=utf-8");
  response.header("Vary", "Accept");
  response.stream = std::move(stream);
  return response;
}

}  // namespace usher::http
