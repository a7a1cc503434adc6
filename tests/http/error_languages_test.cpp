// A refusal on its way from another node to a reader of English or German.
#include <doctest/doctest.h>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/time_faults.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"

namespace usher::error_languages_test {

http::Complaint told_in(const std::string& language, const Refusal& refusal) {
  const auto received = parse_answer(encode(AnswerFrame{1, std::unexpected{refusal}}));
  http::Response response = http::problem(received.value().answer.error());
  http::Request request;
  request.headers.add("Usher-Language", language);
  http::translate_errors(request, response);
  return response.errors.value().complaints.at(0);
}

TEST_CASE("a refusal keeps its phrase between nodes") {
  const TimeMs opens = parse_local_time("2037-03-04T19:30", "Europe/Berlin").value();
  const Refusal refusal =
      rejected_as(Rejection::not_on_sale,
                  phrase("The sale opens on {0}", time_phrase(opens, "Europe/Berlin")))
          .error();
  CHECK(told_in("en", refusal).message ==
        "The sale opens on " + readable_time(opens, "Europe/Berlin"));
  CHECK(told_in("de", refusal).message ==
        "Der Verkauf beginnt am Mi., 04. März 2037, 19:30 (Europe/Berlin)");
}

TEST_CASE("a refusal without a phrase keeps its text, and is general in German") {
  const Refusal refusal{Rejection::invalid_show, 0, "Some reason"};
  CHECK(told_in("en", refusal).message == refusal.detail);
  CHECK(told_in("de", refusal).message == "Die Veranstaltung lässt sich so nicht speichern.");
}

TEST_CASE("a refusal about a show's times names the field") {
  const Refusal refusal = rejected_as(Rejection::invalid_show, time_faults::end()).error();
  CHECK(told_in("de", refusal).field == "endsAt");
}

TEST_CASE("a command that not all nodes read asks for the upgrade") {
  const Refusal refusal = awaits_upgrade().error();
  CHECK(http::problem(refusal).status == 503);
  CHECK(told_in("en", refusal).message.contains("upgraded"));
}

TEST_CASE("a phrase that only a later release knows puts no English into a German answer") {
  const Refusal refusal =
      rejected_as(Rejection::sold_out, phrase("Not free: {0}", phrase("a new kind of place")))
          .error();
  CHECK(told_in("en", refusal).message == "Not free: a new kind of place");
  CHECK(told_in("de", refusal).message == "Die Anfrage wurde abgelehnt.");
}

TEST_CASE("a decline and a failure are translated by their codes") {
  const Refusal decline{Rejection::payment_declined, 0, "It has expired.", 0, "expired_card"};
  CHECK(told_in("en", decline).message == "It has expired.");
  CHECK(told_in("de", decline).message == "Die Karte ist abgelaufen.");
  CHECK(told_in("de", failed_with(Failure::overloaded).error()).message ==
        "Der Shop ist ausgelastet. Versuchen Sie es erneut.");
}

}  // namespace usher::error_languages_test
