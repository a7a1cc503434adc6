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
  const int year = static_cast<int>(date.year());
  std::string text = year < 0 ? "-000-00-00T00:00:00.000Z" : "0000-00-00T00:00:00.000Z";
  const auto put = [&text](std::int64_t number, std::size_t end) {
    for (; number > 0; number /= 10) text[--end] = static_cast<char>('0' + number % 10);
  };
  put(static_cast<unsigned>(date.month()), 7);
  put(static_cast<unsigned>(date.day()), 10);
  put(clock.hours().count(), 13);
  put(clock.minutes().count(), 16);
  put(clock.seconds().count(), 19);
  put(clock.subseconds().count(), 23);
  if (year < -999 || year > 9'999) return text.replace(0, 4, std::to_string(year));
  put(std::abs(year), 4);
  return text;
}

}  // namespace usher::http
