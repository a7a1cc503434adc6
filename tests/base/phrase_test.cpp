#include "base/phrase.hpp"

#include <doctest/doctest.h>

namespace usher::phrase_test {

std::optional<std::string_view> german(std::string_view id) {
  if (id == "Line {0}: {1}") return "{1} in Zeile {0}";
  if (id == "the row is missing") return "Die Reihe fehlt";
  return std::nullopt;
}

TEST_CASE("a phrase is filled with numbers, texts and other phrases in any language") {
  const Phrase message = phrase("Line {0}: {1}", 1200, phrase("the row is missing"));
  CHECK(message.id() == "Line {0}: {1}");
  CHECK(message.english() == "Line 1200: the row is missing");
  CHECK(Phrase::from_bytes(message.bytes()).text(german) == "Die Reihe fehlt in Zeile 1200");
}

TEST_CASE("a text argument is copied, even if it looks like an ID or a placeholder") {
  CHECK(phrase("Line {0}: {1}", "{1}", "the row is missing").text(german) ==
        "the row is missing in Zeile {1}");
}

TEST_CASE("a phrase has no text in a language that lacks one of its parts") {
  CHECK_FALSE(phrase("Line {0}: {1}", 1, phrase("the seat is missing")).text(german));
}

TEST_CASE("bytes that are cut off or are no phrase give no text") {
  CHECK(Phrase::from_bytes("card_declined").empty());
  const std::string bytes = phrase("Line {0}: {1}", 1, phrase("the row is missing")).bytes();
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK(Phrase::from_bytes(bytes.substr(0, size)).english().empty());
}

TEST_CASE("a phrase has limits on its depth, its arguments and its text") {
  Phrase nested = phrase("x");
  for (std::size_t depth = 1; depth < Phrase::depth_max; ++depth) nested = phrase("{0}", nested);
  CHECK(nested.english() == "x");
  CHECK(phrase("{0}", nested).english().empty());

  const Phrase full = phrase("{9}", 0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
  CHECK(full.english() == "9");
  CHECK(Phrase::from_bytes(full.bytes() + "\1\1x").english().empty());

  const std::string half(Phrase::text_bytes_max / 2, 'x');
  CHECK(phrase("{0}{0}", half).english().size() == Phrase::text_bytes_max);
  CHECK(phrase("{0}{0}.", half).english().empty());
}

}  // namespace usher::phrase_test
