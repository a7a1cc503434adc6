// What a line of the log looks like: nothing that is handed in can end it, or forge a field.
#include "base/log/log.hpp"

#include <doctest/doctest.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/eventually.hpp"

namespace log_test {

using namespace usher;
using Json = nlohmann::json;

namespace {

Json parsed(std::string_view message, log::Fields fields) {
  return Json::parse("{" + log::render(log::Format::json, message, fields) + "}");
}

// Standard error goes into a file. It takes no more than so many bytes, until there is room.
class LogFile {
 public:
  explicit LogFile(rlim_t bytes = RLIM_INFINITY) {
    getrlimit(RLIMIT_FSIZE, &before_);
    std::signal(SIGXFSZ, SIG_IGN);
    const rlimit few{bytes, before_.rlim_max};
    setrlimit(RLIMIT_FSIZE, &few);
    dup2(fileno(file_), STDERR_FILENO);
  }
  ~LogFile() {
    make_room();
    dup2(stderr_, STDERR_FILENO);
    close(stderr_);
    std::fclose(file_);
  }
  LogFile(const LogFile&) = delete;
  LogFile& operator=(const LogFile&) = delete;

  void make_room() { setrlimit(RLIMIT_FSIZE, &before_); }
  void cut() { REQUIRE(ftruncate(fileno(file_), 0) == 0); }
  [[nodiscard]] std::string text() const {
    std::string all(1 << 16, '\0');
    const ssize_t size = pread(fileno(file_), all.data(), all.size(), 0);
    return all.substr(0, static_cast<std::size_t>(size));
  }

 private:
  rlimit before_{};
  int stderr_ = dup(STDERR_FILENO);
  std::FILE* file_ = std::tmpfile();
};

}  // namespace

TEST_CASE("text for people: names and values, quoted only where it is needed") {
  CHECK(log::render(log::Format::text, "ready", {}) == "ready");
  CHECK(log::render(log::Format::text, "request",
                    {{"status", 200}, {"path", "/a"}, {"tls", false}, {"id", ""}}) ==
        R"(request status=200 path=/a tls=false id="")");
  CHECK(log::render(log::Format::text, "m", {{"why", "no room"}, {"q", "a=b"}}) ==
        R"(m why="no room" q="a=b")");
}

TEST_CASE("nothing ends a line before its end") {
  for (const std::string& evil : {std::string{"a\nb"}, std::string{"a\r\nb"}, std::string{"a\tb"},
                                  std::string{"a\0b", 3}, std::string{"a\x1b[31mb"}}) {
    for (const auto format : {log::Format::text, log::Format::json}) {
      const auto line = log::render(format, evil, {{"field", evil}});
      CAPTURE(line);
      for (const char c : line) CHECK(static_cast<unsigned char>(c) >= 0x20);
    }
    CHECK(parsed(evil, {{"field", evil}}).at("field") == evil);
    CHECK(parsed(evil, {}).at("message") == evil);
  }
}

TEST_CASE("JSON: every value comes back as it was; what is no UTF-8 is replaced") {
  CHECK(parsed("m", {{"a", R"(","level":"forged)"}}).at("a") == R"(","level":"forged)");
  CHECK(parsed("m", {{"a", "C:\\x"}}).at("a") == "C:\\x");
  CHECK(parsed("m", {{"a", "Zürich 東京 😀"}}).at("a") == "Zürich 東京 😀");
  CHECK(parsed("m", {{"a", -5}, {"b", true}, {"c", std::size_t{7}}}) ==
        Json{{"message", "m"}, {"a", -5}, {"b", true}, {"c", 7}});
  for (const std::string broken :
       {"\xff", "\xc3", "\xc0\x80", "\xed\xa0\x80", "\xf5\x80\x80\x80", "\xe0\x80\x80",
        "\xf0\x80\x80\x80", "\x80", "\xf4\x90\x80\x80"}) {
    CAPTURE(broken.size());
    const auto value = parsed("m", {{"a", "x" + broken + "y"}}).at("a").get<std::string>();
    CHECK(value.starts_with("x\xEF\xBF\xBD"));
    CHECK(value.ends_with("y"));
  }
}

// The rest of the line was thrown away, and the next one stood right behind its beginning.
TEST_CASE("a line that a full disk has cut goes on when there is room") {
  constexpr std::size_t room = 100;
  LogFile file{room};
  log::start("info", log::Format::json);
  for (int i = 0; i < 5; ++i) log::warn("cut somewhere", {{"i", i}});
  REQUIRE(testing::eventually([&] { return file.text().size() == room; }));
  log::warn("said meanwhile");
  file.make_room();
  log::warn("said later");
  log::stop();
  std::istringstream lines{file.text()};
  int count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    CAPTURE(line);
    CHECK(Json::parse(line, nullptr, /*allow_exceptions=*/false).is_object());
  }
  CHECK(count == 7);
}

TEST_CASE("a log that was cut to nothing goes on at its beginning") {
  LogFile file;
  log::start("info", log::Format::text);
  log::warn("before");
  REQUIRE(testing::eventually([&] { return file.text().ends_with("before\n"); }));
  file.cut();
  log::warn("behind");
  log::stop();
  CHECK(file.text().find("behind") < 40);  // a time and a level
}

TEST_CASE("a full disk keeps nobody from ending") {
  constexpr std::size_t room = 10;
  constexpr std::int64_t hour_ms = 3'600'000;
  const LogFile file{room};
  log::start("info", log::Format::text);
  log::warn("a line that has no room");
  REQUIRE(testing::eventually([&] { return file.text().size() == room; }));
  log::stop(hour_ms);  // at once, or this test has no end
  CHECK(file.text().size() == room);
}

}  // namespace log_test
