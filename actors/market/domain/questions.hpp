// What a show asks its buyers, and what an order keeps of their answers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "base/ids.hpp"
#include "base/phrase.hpp"

namespace usher {

struct Question {
  static constexpr std::size_t per_show_max = 10;
  static constexpr std::size_t options_max = 20;
  static constexpr std::size_t text_length_max = 200;  // characters, also of an answer
  static constexpr std::size_t option_length_max = 60;

  // Persisted: never renumber. A name is that of the ticket's holder. A consent is never required.
  enum class Kind : std::uint8_t { text = 1, choice, yes_no, name, consent };

  std::string id;  // it stays when the text is reworded
  Kind kind = Kind::text;
  std::string text = {};
  bool is_per_ticket = false;
  bool is_required = false;
  std::vector<std::string> options = {};
  bool operator==(const Question&) const = default;
};
constexpr Question::Kind last_of(Question::Kind) { return Question::Kind::consent; }
[[nodiscard]] std::string_view name_of(Question::Kind kind);

struct GivenAnswer {
  std::string question;                 // its ID
  std::optional<std::uint64_t> ticket;  // its position; nullopt: for the whole order
  std::string value;                    // "yes" or "no" for those kinds; never empty
  bool operator==(const GivenAnswer&) const = default;
};

struct Answers {
  static constexpr std::size_t bytes_max = 32 * 1024;  // of all values

  std::vector<GivenAnswer> given = {};
  std::vector<Question> asked = {};  // those that were answered, as they read then, without options
  TimeMs show_ends_at = 0;
  DurationMs kept_ms = 0;  // after the show; 0: until the buyer is erased
  bool operator==(const Answers&) const = default;

  [[nodiscard]] const Question* find_question(const std::string& id) const;
  [[nodiscard]] std::string name_at(std::uint64_t ticket) const;  // may be empty
  [[nodiscard]] std::optional<TimeMs> erase_at() const;
  [[nodiscard]] bool has_some_for_tickets() const;
};

struct AnswerFault {
  std::string field;  // "answers.meal" or "ticketAnswers[1].meal"
  Phrase message;
};

struct AnswerRules {
  const std::vector<Question>& questions;
  std::size_t tickets = 0;
  bool enforces_required = true;
  const Answers* earlier = nullptr;  // its values stay valid, even if their option is gone
};

// Returns the answers with `asked` filled in, or the first fault.
[[nodiscard]] std::expected<Answers, AnswerFault> checked_answers(Answers answers,
                                                                  const AnswerRules& rules);

}  // namespace usher
