#include "http/front/json.hpp"

#include <chrono>
#include <cstdlib>
#include <utility>

namespace usher::http {

Response json_response(int status, std::string body) {
  Response response;
  response.status = status;
  response.header("Content-Type", "application/json; charset=utf-8");
  response.body = std::move(body);
  return response;
}

Response private_json(int status, std::string body) {
  auto response = json_response(status, std::move(body));
  response.header("Cache-Control", "private, no-store");
  return response;
}

std::string iso_time(std::int64_t at_ms) {
  namespace chrono = std::chrono;
  const chrono::sys_time<chrono::milliseconds> time{chrono::milliseconds{at_ms}};
  const auto day = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date{day};
  const chrono::hh_mm_ss clock{time - day};
  std::string text;
  text.reserve(sizeof "2000-01-01T00:00:00.000Z");
  const auto add = [&text](std::int64_t number, std::size_t width, char separator) {
    const std::string digits = std::to_string(std::abs(number));
    if (number < 0) text += '-';
    for (auto size = digits.size() + (number < 0 ? 1 : 0); size < width; ++size) text += '0';
    text.append(digits).push_back(separator);
  };
  add(static_cast<int>(date.year()), 4, '-');
  add(static_cast<unsigned>(date.month()), 2, '-');
  add(static_cast<unsigned>(date.day()), 2, 'T');
  add(clock.hours().count(), 2, ':');
  add(clock.minutes().count(), 2, ':');
  add(clock.seconds().count(), 2, '.');
  add(clock.subseconds().count(), 3, 'Z');
  return text;
}

}  // namespace usher::http
