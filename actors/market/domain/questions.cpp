#include "actors/market/domain/questions.hpp"

#include <algorithm>
#include <array>

namespace usher {
namespace answer_rules {
namespace {

std::unexpected<AnswerFault> fault(const GivenAnswer& answer, Phrase message) {
  const std::string list =
      answer.ticket ? "ticketAnswers[" + std::to_string(*answer.ticket) + "]." : "answers.";
  return std::unexpected{AnswerFault{list + answer.question, std::move(message)}};
}

Phrase fault_of_value(const Question& question, const std::string& value) {
  using enum Question::Kind;
  if (question.kind == choice && !std::ranges::contains(question.options, value))
    return phrase("Choose one of the options for \"{0}\"", question.text);
  if ((question.kind == yes_no || question.kind == consent) && value != "yes" && value != "no")
    return phrase("Answer \"{0}\" with yes or no", question.text);
  return {};
}

bool has_answer(const std::vector<GivenAnswer>& given, const GivenAnswer& wanted) {
  return std::ranges::any_of(given, [&](const GivenAnswer& each) {
    return each.ticket == wanted.ticket && each.question == wanted.question;
  });
}

std::optional<GivenAnswer> first_missing(const Question& question,
                                         const std::vector<GivenAnswer>& given,
                                         std::size_t tickets) {
  for (std::size_t i = 0; i < (question.is_per_ticket ? tickets : 1); ++i) {
    GivenAnswer wanted{question.id, question.is_per_ticket ? std::optional{i} : std::nullopt, {}};
    if (!has_answer(given, wanted)) return wanted;
  }
  return std::nullopt;
}

// A form cannot send the answers to a question that the seller has removed.
void keep_unasked(const Answers& earlier, const std::vector<Question>& questions,
                  Answers& answers) {
  for (const Question& question : earlier.asked) {
    if (std::ranges::contains(questions, question.id, &Question::id)) continue;
    answers.asked.push_back(question);
    for (const GivenAnswer& answer : earlier.given)
      if (answer.question == question.id) answers.given.push_back(answer);
  }
}

}  // namespace
}  // namespace answer_rules

std::string_view name_of(Question::Kind kind) {
  constexpr std::array names = {"text", "choice", "yes_no", "name", "consent"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(Question::Kind{})));
  return names.at(static_cast<std::size_t>(kind) - 1);
}

const Question* Answers::find_question(const std::string& id) const {
  const auto found = std::ranges::find(asked, id, &Question::id);
  return found == asked.end() ? nullptr : &*found;
}

std::string Answers::name_at(std::uint64_t ticket) const {
  for (const GivenAnswer& answer : given)
    if (answer.ticket == ticket && find_question(answer.question)->kind == Question::Kind::name)
      return answer.value;
  return {};
}

std::optional<TimeMs> Answers::erase_at() const {
  return kept_ms == 0 ? std::nullopt : std::optional{show_ends_at + kept_ms};
}

bool Answers::has_some_for_tickets() const {
  return std::ranges::any_of(given,
                             [](const GivenAnswer& each) { return each.ticket.has_value(); });
}

std::expected<Answers, AnswerFault> checked_answers(Answers answers, const AnswerRules& rules) {
  using answer_rules::fault;
  answers.asked.clear();
  std::size_t bytes = 0;
  for (const GivenAnswer& answer : answers.given) {
    const auto question = std::ranges::find(rules.questions, answer.question, &Question::id);
    if (question == rules.questions.end() || question->is_per_ticket != answer.ticket.has_value())
      return fault(answer, phrase("The show does not ask this question here. Reload the page"));
    if (answer.ticket.value_or(0) >= rules.tickets)
      return fault(answer, phrase("There are answers for more tickets than the order has"));
    const bool is_unchanged = rules.earlier && std::ranges::contains(rules.earlier->given, answer);
    if (Phrase why = answer_rules::fault_of_value(*question, answer.value);
        !why.empty() && !is_unchanged)
      return fault(answer, std::move(why));
    bytes += answer.value.size();
    if (bytes > Answers::bytes_max)
      return fault(answer, phrase("The answers of an order can have at most {0} bytes together",
                                  Answers::bytes_max));
    if (!answers.find_question(question->id)) answers.asked.emplace_back(*question).options = {};
  }
  for (const Question& question : rules.questions) {
    if (!question.is_required || !rules.enforces_required) continue;
    if (const auto missing = answer_rules::first_missing(question, answers.given, rules.tickets))
      return fault(*missing, phrase("\"{0}\" needs an answer", question.text));
  }
  if (rules.earlier) answer_rules::keep_unasked(*rules.earlier, rules.questions, answers);
  return answers;
}

}  // namespace usher
