// Judges histories that clients of real nodes have written down (docs/lab/history_format.md):
//   usher-histories FILE...
// One line for each ticket that no order of its operations explains. Status 0: there is none;
// 1: there is one; 3: of some ticket that is not known.
#include <fstream>
#include <iostream>
#include <map>
#include <span>

#include "tests/integration/linearizability.hpp"

using namespace usher::integration;

namespace {

// Of one ticket, where many answers were lost. To refuse a history takes the whole search.
constexpr std::size_t states_max = 300'000;

}  // namespace

int main(int count, char** arguments) {
  std::map<std::string, std::vector<Operation>> by_ticket;
  for (const char* file : std::span{arguments, static_cast<std::size_t>(count)}.subspan(1)) {
    std::ifstream in{file};
    if (!in) {
      std::cerr << "no " << file << '\n';
      return 2;
    }
    for (std::string line; std::getline(in, line);) {
      const auto parsed = nlohmann::json::parse(line);
      if (parsed.contains("history")) continue;  // says where it is from
      const auto operation = from_json_line(parsed);
      by_ticket[operation.ticket].push_back(operation);
    }
  }
  std::size_t operations = 0, refused = 0, undecided = 0;
  for (const auto& [ticket, history] : by_ticket) {
    operations += history.size();
    const auto verdict = check_ticket(history, states_max);
    if (verdict == Verdict::gave_up) ++undecided;
    if (verdict != Verdict::not_linearizable) continue;
    ++refused;
    std::cout << "the history of ticket " << ticket << " is not linearizable\n";
  }
  std::cerr << operations << " operations on " << by_ticket.size() << " tickets: " << refused
            << " refused, " << undecided << " undecided\n";
  return refused > 0 ? 1 : undecided > 0 ? 3 : 0;
}
