#include "cli/command_line.hpp"

#include <sys/stat.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <exception>
#include <numeric>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "cli/command_set.hpp"
#include "config/settings.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

// ---- completion

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App*) { return true; });
}

const CLI::App* find_command(const CLI::App& app, const std::string& name) {
  for (const auto* command : commands_of(app))
    if (command->get_name() == name) return command;
  return nullptr;
}

// Candidates behind `words` (without the program's name), of which the last one is not finished. A
// path is for the shell: then there are none.
std::vector<std::string> candidates(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* command = &app;
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    if (const auto* inner = find_command(*command, words[i])) command = inner;
  const std::string last = words.empty() ? std::string{} : words.back();
  const std::string before = words.size() < 2 ? std::string{} : words[words.size() - 2];
  std::vector<std::string> all;
  if (before == "--set") {
    for (const auto& setting : settings()) all.push_back(setting.key() + "=");
  } else if (last.starts_with('-')) {
    for (const auto* option : command->get_options())
      for (const auto& name : option->get_lnames()) all.push_back("--" + name);
  } else if (!before.starts_with("--")) {
    for (const auto* inner : commands_of(*command)) all.push_back(inner->get_name());
  }
  std::erase_if(all, [&](const std::string& word) { return !word.starts_with(last); });
  return all;
}

// `usher complete WORDS...`, for the shell and so in no help.
int complete(const CLI::App& app, std::vector<std::string> words) {
  if (!words.empty() && words.front() == "--") words.erase(words.begin());
  std::string text;
  for (const auto& word : candidates(app, words)) text += word + "\n";
  return print_only(text);
}

// ---- mistakes

// How many letters have to be changed, left out or put in (Levenshtein).
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = std::exchange(row[0], i);
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t changed = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
      diagonal = std::exchange(row[j], std::min({row[j] + 1, row[j - 1] + 1, changed}));
    }
  }
  return row[b.size()];
}

// "; did you mean 'verify'?", or all of them.
std::string instead_of(std::string word, const std::vector<std::string>& names) {
  constexpr std::size_t distance_max = 2;
  for (char& c : word) c = lower_ascii(c);
  std::string all;
  std::string nearest;
  std::size_t best = distance_max + 1;
  for (const auto& name : names) {
    all += (all.empty() ? "" : ", ") + name;
    if (const auto far = distance(word, name); far < best) {
      best = far;
      nearest = name;
    }
  }
  return nearest.empty() ? "; available: " + all : "; did you mean '" + nearest + "'?";
}

std::string no_such_command(const CLI::App& app, const std::string& word) {
  std::vector<std::string> names;
  for (const auto* command : commands_of(app)) names.push_back(command->get_name());
  return "there is no command '" + word + "'" + instead_of(word, names);
}

// Of the words up to the command that does something; empty: they name one.
std::string wrong_command(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* group = &app;
  std::string what;
  for (const auto& word : words) {
    if (word.starts_with('-') || group->get_require_subcommand_min() == 0) break;
    const auto* const command = find_command(*group, word);
    if (command == nullptr)
      return no_such_command(*group, word) + "\n`usher " + what + "--help` lists the commands";
    group = command;
    what += word + ' ';
  }
  return {};
}

// The first of the words that looks like an option and is none of the command that they name;
// empty: there is none. What stands behind "--" is no option.
std::string no_such_option(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* command = &app;
  for (const auto& word : words) {
    if (word == "--") return {};
    if (!word.starts_with('-')) {
      if (const auto* inner = find_command(*command, word)) command = inner;
      continue;
    }
    const auto name = word.substr(0, word.find('='));
    std::vector<std::string> names;
    bool is_known = false;
    for (const auto* option : command->get_options()) {
      is_known = is_known || option->check_name(name);
      for (const auto& each : option->get_lnames()) names.push_back("--" + each);
    }
    if (!is_known) return "there is no option '" + name + "'" + instead_of(name, names);
  }
  return {};
}

// CLI11 speaks of types where a value is missing or is no number.
std::string in_words(const CLI::ParseError& error) {
  const std::string text = error.what();
  if (text == "A subcommand is required") return "missing command";
  constexpr std::string_view no_number = "Could not convert: ";
  if (text.starts_with(no_number)) {
    const auto last = text.find_last_not_of("0123456789");
    const bool is_whole = last != std::string::npos && last + 1 < text.size() && text[last] == ' ';
    return text.substr(no_number.size()) +
           (is_whole ? ": number out of range" : ": must be a whole number");
  }
  if (dynamic_cast<const CLI::ArgumentMismatch*>(&error) != nullptr)
    return text.substr(0, text.find(':')) + ": its value is missing";
  return text;
}

// CLI11 takes the next word for the value of `--data=`, also if that is --production.
void spell_out_empty_values(std::vector<std::string>& words) {
  for (auto word = words.begin(); word != words.end() && *word != "--"; ++word) {
    if (!word->starts_with("--") || word->find('=') != word->size() - 1) continue;
    word->pop_back();
    word = words.emplace(word + 1);
  }
}

}  // namespace

int run(int argc, char** argv) {
  keep_standard_places();
  CommandSet commands;
  CLI::App& app = commands.app();
  std::vector<std::string> words(argv + 1, argv + argc);
  if (words.empty()) return wrong_usage("missing command\n\n" + app.help());
  if (words.front() == "complete") return complete(app, {words.begin() + 1, words.end()});
  if (words.front() == "help") {  // `usher help backup list` is `usher backup list --help`
    words.erase(words.begin());
    words.emplace_back("--help");
  }
  if (const auto wrong = wrong_command(app, words); !wrong.empty()) return wrong_usage(wrong);
  spell_out_empty_values(words);
  if (words.size() > 2 && words[0] == "cluster" && words[1] == "roll")
    for (auto word = std::ranges::find(words, "--"); word != words.end() && ++word != words.end();)
      *word += verbatim_mark;
  try {
    // As CLI11 takes them.
    app.parse(std::vector<std::string>{words.rbegin(), words.rend()});
  } catch (const CLI::ParseError& error) {
    std::ostringstream out, err;
    if (app.exit(error, out, err) == 0) return print_only(out.str());  // --help, --version
    // A value that is refused may look like an option, too: -1.
    const bool is_surplus = dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr;
    const auto unknown =
        is_surplus || words.front().starts_with('-') ? no_such_option(app, words) : std::string{};
    std::string what;  // the command, as far as the words name one
    const CLI::App* command = &app;
    for (auto word = words.begin(); word != words.end(); ++word) {
      command = find_command(*command, *word);
      if (command == nullptr) break;
      what += *word + ' ';
    }
    return wrong_usage((unknown.empty() ? in_words(error) : unknown) + "\n`usher " + what +
                       "--help` shows the usage");
  }
  // Accounts are in what is written: it is its owner's alone. `roll` writes nothing, and what it
  // starts is the operator's.
  if (!app.get_subcommand("cluster")->got_subcommand("roll")) ::umask(S_IRWXG | S_IRWXO);
  // What a library throws at a command is the operator's to read, and no crash.
  try {
    return commands.run();
  } catch (const std::exception& error) {
    return fail(error.what());
  }
}

}  // namespace usher::cli
