// What may stand behind `usher`: of each command its words for --help, what it takes, and what it
// does. What these do is in commands.hpp.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "server/serve.hpp"

namespace CLI {
class App;
}

namespace usher::cli {

// CLI11 takes "[a,b]" for two words, also behind "--". So those of another program's command get
// this at their end, which no argument can have, until they are read.
inline constexpr char verbatim_mark = '\0';

// Says so on standard error; gives exit_usage.
int wrong_usage(const std::string& why);

class CommandSet {
 public:
  CommandSet();  // all of them
  ~CommandSet();

  CLI::App& app() { return *app_; }

  // Of the command that the app has read: its exit status.
  [[nodiscard]] int run() const;

  // A command of `group`, with a place for what it is told. Whoever adds it says next what that is.
  template <class Told>
  std::pair<CLI::App*, Told&> add(CLI::App* group, const char* name, const char* help,
                                  int (*execute)(const Told&)) {
    auto told = std::make_shared<Told>();
    return {add_command(group, name, help, [execute, told] { return execute(*told); }), *told};
  }

 private:
  struct Command {
    const CLI::App* words;
    std::function<int()> execute;
  };

  CLI::App* add_command(CLI::App* group, const char* name, const char* help,
                        std::function<int()> execute);

  std::unique_ptr<CLI::App> app_;
  std::vector<Command> commands_;
};

// Adds `usher announce`.
void add_announce(CommandSet& all);

}  // namespace usher::cli
