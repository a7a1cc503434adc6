// Recorded histories (docs/lab/history_format.md): judged, whoever has recorded them, and rewritten
// for the checkers of others.
#pragma once

#include <cstddef>
#include <istream>
#include <ostream>
#include <string>
#include <vector>

namespace usher::lab {

struct Judgement {
  std::size_t operations = 0, tickets = 0;
  std::size_t undecided = 0;                  // tickets whose search passed states_max
  std::vector<std::string> not_linearizable;  // tickets
};
// Both throw std::invalid_argument for what is no history.
[[nodiscard]] Judgement judge_history(std::istream& in, std::size_t states_max);

enum class Form { porcupine, jepsen, elle };
//   porcupine  an operation a line, as encoding/json reads a porcupine.Operation
//   jepsen     EDN, an invocation and a completion for each operation, in the order of their times
//   elle       the same with transactions on registers whose values are the tickets' versions; for
//              histories that say the version behind every change (the lab's do)
// Returns how many operations were left out, as the form cannot say them.
std::size_t convert_history(std::istream& in, Form form, std::ostream& out);

}  // namespace usher::lab
