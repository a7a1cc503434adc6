// One request is followed by its id and by its place in a trace of W3C Trace Context.
#include "base/trace.hpp"

#include <doctest/doctest.h>

#include <string>
#include <thread>

#include "base/log/kept_lines.hpp"
#include "base/log/log.hpp"

namespace trace_test {

using namespace usher;

namespace {

const std::string trace = "0af7651916cd43dd8448eb211c80319c", span = "b7ad6b7169203331";
const std::string ours = "00f067aa0ba902b7";

std::string next_of(const std::string& sent) { return std::string{continued(sent, ours).view()}; }

Trace request(std::string_view id) { return {RequestId{id}, {}}; }

}  // namespace

TEST_CASE("a traceparent goes on in its trace, below a span of ours") {
  CHECK(next_of("00-" + trace + "-" + span + "-01") == "00-" + trace + "-" + ours + "-01");
  CHECK(next_of("00-" + trace + "-" + span + "-00") == "00-" + trace + "-" + ours + "-00");
  // Flags that version 00 does not know are not passed on.
  CHECK(next_of("00-" + trace + "-" + span + "-ff") == "00-" + trace + "-" + ours + "-01");
  // Of a later version what is known counts.
  CHECK(next_of("cc-" + trace + "-" + span + "-01") == "00-" + trace + "-" + ours + "-01");
  CHECK(next_of("cc-" + trace + "-" + span + "-01-more") == "00-" + trace + "-" + ours + "-01");
}

TEST_CASE("a traceparent that is malformed counts as none") {
  const std::string zeros(32, '0');
  for (const std::string& wrong :
       {std::string{}, std::string{"00"}, "00-" + trace + "-" + span,
        "00-" + trace + "-" + span + "-0", "00-" + trace + "-" + span + "-01-more",
        "00-" + trace + "-" + span + "-01 ", "cc-" + trace + "-" + span + "-01.more",
        "ff-" + trace + "-" + span + "-01", "0-0" + trace + "-" + span + "-01",
        "00-" + zeros + "-" + span + "-01", "00-" + trace + "-" + zeros.substr(16) + "-01",
        "00-" + trace + "_" + span + "-01", "00-" + trace + "-" + span + "-0g",
        "00-0AF7651916CD43DD8448EB211C80319C-" + span + "-01",
        "00-" + trace + "-" + span + "-01, 00-" + trace + "-" + span + "-01"}) {
    CAPTURE(wrong);
    CHECK(next_of(wrong).empty());
    CHECK_FALSE(is_traceparent(wrong));
  }
  CHECK(is_traceparent("00-" + trace + "-" + span + "-01"));
  CHECK_FALSE(is_traceparent("cc-" + trace + "-" + span + "-01"));
}

TEST_CASE("a request's id is short and made of harmless characters") {
  const std::string longest(RequestId::size_max, 'a');
  for (const std::string& good : {std::string{"aZ09._-"}, longest}) CHECK(is_request_id(good));
  for (const std::string& bad : {std::string{}, longest + "a", std::string{"a b"},
                                 std::string{"a\n"}, std::string{"\"x\""}, std::string{"\xc3\xa4"}})
    CHECK_FALSE(is_request_id(bad));
}

TEST_CASE("a thread works for one request at a time, and each thread for its own") {
  const Trace one = request("one"), two = request("two");
  CHECK(current_trace() == no_trace);
  {
    const Tracing outer{one};
    {
      const Tracing inner{two};
      CHECK(current_trace() == two);
      std::thread{[] { CHECK(current_trace() == no_trace); }}.join();
    }
    CHECK(current_trace() == one);
  }
  CHECK(current_trace() == no_trace);
}

TEST_CASE("a line of the log says whose request it is about") {
  const Trace followed{RequestId{"r1"}, continued("00-" + trace + "-" + span + "-01", ours)};
  const Tracing tracing{followed};
  const std::string parent = "00-" + trace + "-" + ours + "-01";
  CHECK(log::render(log::Format::text, "m", {{"a", 1}}) == "m a=1 id=r1 traceparent=" + parent);
  CHECK(log::render(log::Format::json, "m", {}) ==
        R"("message":"m","id":"r1","traceparent":")" + parent + '"');
}

TEST_CASE("a node remembers its newest lines about requests, and so many of one as it can tell") {
  const auto say = [](std::string_view id, const std::string& text) {
    const Trace of = request(id);
    const Tracing tracing{of};
    log::keep_line("info", text);
  };
  CHECK(log::lines_of("old").empty());
  log::keep_lines();
  say("old", "first");
  say("", "nobody's");
  say("old", std::string(log::kept_line_bytes_max + 1, 'x'));
  auto lines = log::lines_of("old");
  REQUIRE(lines.size() == 2);
  CHECK(lines[0].level == "info");
  CHECK(lines[0].text == "first");
  CHECK(lines[0].at_us <= lines[1].at_us);
  CHECK(lines[1].text.size() == log::kept_line_bytes_max);
  CHECK(log::lines_of("").empty());

  for (std::size_t i = 2; i < log::kept_lines_max; ++i) say("new", std::to_string(i));
  CHECK(log::lines_of("old").size() == 2);
  say("new", "last");
  CHECK(log::lines_of("old").size() == 1);
  lines = log::lines_of("new");
  CHECK(lines.size() == log::told_lines_max);
  CHECK(lines.back().text == "last");
  CHECK(lines.front().text == std::to_string(log::kept_lines_max - log::told_lines_max + 1));
}

}  // namespace trace_test
