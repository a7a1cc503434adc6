// One Erlang process for each show. The whole sale, with its client and its log, runs inside the
// virtual machine (lab_on_sale.erl). Files carry the plan there and the history back.
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/lab/on_sale/strategies.hpp"
#include "bench/lab/scratch_folder.hpp"

namespace usher::lab::on_sale {
namespace {

// Both files are sequences of signed 64-bit integers in the machine's byte order.
void write_plan(const Plan& plan, const std::string& path) {
  const Settings& settings = plan.settings;
  std::vector<std::int64_t> words{settings.shows,         plan.rows,
                                  settings.work_ns,       settings.is_durable ? 1 : 0,
                                  settings.in_flight_max, settings.lag_ns_max};
  for (const Party& party : plan.parties)
    words.insert(words.end(), {party.due_ns, party.show, party.row, party.seats});
  std::ofstream file{path, std::ios::binary};
  file.write(reinterpret_cast<const char*>(words.data()),
             static_cast<std::streamsize>(words.size() * sizeof(std::int64_t)));
  if (!file.flush()) throw std::runtime_error(path + " cannot be written");
}

History read_history(const Plan& plan, const std::string& path) {
  std::ifstream file{path, std::ios::binary};
  const auto next = [&] {
    std::int64_t word = 0;
    file.read(reinterpret_cast<char*>(&word), sizeof word);
    return word;
  };
  History history{.outcomes = std::vector<Outcome>(plan.parties.size()),
                  .taken = std::vector<Seats>(plan.all_rows()),
                  .has_sync_times = plan.settings.is_durable,
                  .syncs = static_cast<std::uint64_t>(next())};
  for (Outcome& outcome : history.outcomes)
    outcome = {next(), next(), next(), static_cast<Verdict>(next())};
  for (Seats& row : history.taken) row = static_cast<Seats>(next());
  if (!file) throw std::runtime_error("Erlang wrote an incomplete history");
  return history;
}

// docs/lab/on-sale.md gives the reasons for these flags. With +Bd, Ctrl-C ends Erlang too.
void run_virtual_machine(std::uint32_t threads, const std::string& folder) {
  std::vector<std::string> words{USHER_ERL, "-noinput", "+Bd", "-boot", "no_dot_erlang"};
  words.insert(words.end(), {"+S", std::to_string(threads) + ':' + std::to_string(threads)});
  words.insert(words.end(),
               {"+SDio", "1", "+sbwt", "none", "+sbwtdio", "none", "+sbwtdcpu", "none"});
  words.insert(words.end(), {"-env", "ERL_CRASH_DUMP_SECONDS", "0", "-pz", USHER_ERLANG_MODULES});
  words.insert(words.end(), {"-run", "lab_on_sale", "main", folder});
  std::vector<char*> arguments(words.size() + 1, nullptr);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  // Erlang prints its errors on standard output, which belongs to the results.
  ::posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO);
  pid_t process = 0;
  const int error =
      ::posix_spawn(&process, USHER_ERL, &actions, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  int status = 0;
  if (error != 0 || ::waitpid(process, &status, 0) != process || status != 0)
    throw std::runtime_error(USHER_ERL " failed");
}

}  // namespace

History sell_with_erlang(const Plan& plan) {
  const ScratchFolder folder;
  write_plan(plan, folder.path() + "/plan");
  run_virtual_machine(plan.settings.threads, folder.path());
  return read_history(plan, folder.path() + "/history");
}

}  // namespace usher::lab::on_sale
