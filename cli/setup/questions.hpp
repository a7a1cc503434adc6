// Asks the operator on standard error, and reads the answers from standard input.
#pragma once

#include <functional>
#include <string>

namespace usher::cli {

struct Question {
  std::string text;
  std::string source;  // the flag or variable that answers it, for messages
  // May change the answer into its usual form. Gives what is wrong with it, or an empty text.
  std::function<std::string(std::string&)> check;
  std::string otherwise = {};  // for an empty answer
  bool is_optional = false;
  bool is_secret = false;  // it is not shown while it is typed, and keeps its blanks
};

class Interview {
 public:
  // Takes `given` unless that is empty. An optional question is asked only after another one was,
  // so a script that gives all required answers is never read from. A person at a terminal is asked
  // again after a mistake. Throws std::runtime_error.
  std::string answer(const Question& question, std::string given);

 private:
  bool has_asked_ = false;
};

}  // namespace usher::cli
