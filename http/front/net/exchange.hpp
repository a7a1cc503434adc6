// One request and what goes back for it, whoever carries the bytes: a socket (socket_connection)
// or the memory of a simulation. Everything between framing and writing is here.
#pragma once

#include <asio/awaitable.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "http/front/net/answering.hpp"
#include "http/front/net/io_thread.hpp"
#include "http/front/protocol/framing.hpp"

namespace usher::http {

// Refers to what the watch has noted of it: it stays where it was made.
class Exchange {
 public:
  explicit Exchange(IoThread& thread) : thread_(thread), watch_(thread.state()) {}
  Exchange(const Exchange&) = delete;
  Exchange& operator=(const Exchange&) = delete;

  // The Asker outlives the coroutine.
  [[nodiscard]] asio::awaitable<void> answer(FramedRequest framed, const Asker& asker);
  // Instead of that: there is no request that anybody could read, but perhaps its beginning.
  void refuse(int status, std::string_view reason, std::string_view client, Asked asked = {});

  // ---- what has become of it

  // The target cannot be read: to be refused, with this reason.
  [[nodiscard]] const std::optional<std::string>& unreadable() const { return unreadable_; }
  [[nodiscard]] Asked asked() const {
    return {request_.method, request_.target, request_.headers.find("Origin").value_or("")};
  }
  // It goes on as an event stream, which has been counted in, and has no head yet.
  [[nodiscard]] bool opens_stream() const { return opens_stream_; }
  [[nodiscard]] Response& response() { return response_; }
  [[nodiscard]] std::string_view request_id() const { return trace_.id.view(); }
  [[nodiscard]] std::string_view head() const { return head_; }
  [[nodiscard]] std::string_view body() const { return body_; }
  [[nodiscard]] bool keep_alive() const { return keep_alive_; }

  // Tells the hook that the answer is on its way, or lost.
  void tell() const {
    const Tracing tracing{trace_};
    watch_.tell(pattern_, response_.status, head_.size() + body_.size());
  }

 private:
  void render(bool head_only, bool http_1_0);
  [[nodiscard]] bool has_room_for_answer();

  IoThread& thread_;
  RequestWatch watch_;
  Request request_;
  Trace trace_;
  Response response_;
  std::optional<Held> held_;  // while a large answer is written
  std::string_view pattern_ = pattern_of_refusals;
  std::optional<std::string> unreadable_;
  std::string head_;
  std::string_view body_;
  bool keep_alive_ = false;
  bool opens_stream_ = false;
};

}  // namespace usher::http
