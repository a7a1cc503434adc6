#include "actors/runtime/tasks/task_steps.hpp"

#include <exception>

#include "actors/runtime/failures.hpp"
#include "base/invariant.hpp"
#include "base/log/log.hpp"

namespace usher {

void log_exception(const char* what_failed) {
  log::error(what_failed, {{"why", words_of(std::current_exception())}});
}

Refusal TaskErrors<Refusal>::from_exception() {
  log_exception("a use case failed");
  return failed_with(Failure::unknown).error();
}

namespace task_detail {

void note_repeated_answer() {
  ++repeated_answers;
  log::error("a service answered twice");
}

void Chain::continue_at_home(const std::shared_ptr<Chain>&, Step* step) {
  INVARIANT(!step->runs_at_home);
}

void drive(const std::shared_ptr<Chain>& chain, Step* step, bool is_home) {
  const Tracing tracing{chain->trace};
  while (step && (is_home || !step->runs_at_home)) step = step->run(chain);
  if (step) chain->continue_at_home(chain, step);
}

}  // namespace task_detail
}  // namespace usher
