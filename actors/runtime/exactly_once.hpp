// A callback that is called exactly once, whatever becomes of what holds it: one that is dropped
// uncalled (its actor is gone) is answered with a failure.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <variant>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/invariant.hpp"
#include "base/log/log.hpp"
#include "base/trace.hpp"

namespace usher {

void count_failure(Gauges& gauges, const Refusal& refusal);

// The part of Once<T> that does not depend on T.
class AnyOnce {
 public:
  virtual void refuse(Refusal refusal) noexcept = 0;

 protected:
  AnyOnce(const Runtime& runtime, bool counts, Failure if_dropped)
      : runtime_(runtime), if_dropped_(if_dropped), counts_(counts) {}
  ~AnyOnce() = default;

  // Only the first call has an effect. `refusal` is null if `answer` holds a value.
  void settle(void* answer, const Refusal* refusal) noexcept;
  void refuse_if_dropped() noexcept;

 private:
  virtual void call(void* answer) = 0;

  const Runtime& runtime_;
  const Failure if_dropped_;
  const bool counts_;
  const Trace trace_ = current_trace();
  std::atomic<bool> called_{false};
};

template <class T>
class Once final : public AnyOnce {
 public:
  // `counts`: it was counted as an ask in flight, and is counted out when it is answered.
  Once(Callback<T> done, const Runtime& runtime, bool counts,
       Failure if_dropped = Failure::unavailable)
      : AnyOnce(runtime, counts, if_dropped), done_(std::move(done)) {}
  ~Once() { refuse_if_dropped(); }

  // Whoever asked is not ours: what its callback throws ends no actor. What it asks next is for the
  // same request.
  void answer(Answered<T> value) noexcept { settle(&value, value ? nullptr : &value.error()); }
  void refuse(Refusal refusal) noexcept override { answer(std::unexpected(std::move(refusal))); }

 private:
  void call(void* value) override { done_(std::move(*static_cast<Answered<T>*>(value))); }

  Callback<T> done_;
};

// For what an ask sets off behind it, which is not admitted as the ask was.
template <class T>
Callback<T> exactly_once(const Runtime& runtime, Callback<T> done,
                         Failure if_dropped = Failure::unavailable) {
  auto once = std::make_shared<Once<T>>(std::move(done), runtime, /*counts=*/false, if_dropped);
  return [once](Answered<T> value) { once->answer(std::move(value)); };
}

}  // namespace usher
