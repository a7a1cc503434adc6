// The steps that create an aggregate at most once. once.hpp states the rules.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/core/once.hpp"

namespace usher {

// One thing of kind A on its way; Made is what whoever asked gets. It keeps itself alive by the
// callback that is out, and only one ever is.
template <class A, class Made>
class Making : public std::enable_shared_from_this<Making<A, Made>> {
 public:
  using Id = typename A::Key;

  Making(Market& market, UserId by, MadeOnce once, Callback<Made> done)
      : market_(market),
        deadline_(once.deadline, market.now()),
        once_(std::move(once)),
        by_(std::move(by)),
        done_(std::move(done)) {}
  virtual ~Making() = default;
  Making(const Making&) = delete;
  Making& operator=(const Making&) = delete;

  void start() {
    id_ = draw();
    claim(market_, once_, id_.bytes(), [self = this->shared_from_this()](Answered<Claim> claimed) {
      if (!claimed) return self->done_(tl::unexpected(std::move(claimed.error())));
      self->id_ = Id{claimed->id};
      self->has_key_ = claimed->has_key;
      self->is_repeat_ = claimed->is_repeat;
      self->attempt();
    });
  }

 protected:
  [[nodiscard]] virtual Id draw() = 0;
  // Asks for it under this id; nullopt: something else stands there.
  virtual void ask(const Id& id, Callback<std::optional<Made>> done) = 0;
  // What was made under the id first, if it is what this request makes.
  [[nodiscard]] virtual std::optional<Made> recognised(const Id& id,
                                                       const typename A::State& first) const = 0;

  virtual void history(const Id& id, Piece piece, Callback<std::vector<HistoryEntry<A>>> done) = 0;

  [[nodiscard]] AskOptions ask_options() const {
    return {deadline_.seen_at(market_.now()), std::nullopt};
  }

  Market& market_;
  const KeptDeadline deadline_;

 private:
  static constexpr int draws_max = 3;  // of an id that is taken

  void attempt() {
    if (draws_++ == draws_max)
      return done_(tl::unexpected(Refusal{Rejection::already_exists, 0, {}}));
    // Before asking: an order's ticket may be free again, and the order that was born under this id
    // can't be born twice.
    if (is_repeat_ || (has_key_ && draws_ > 1)) return look_what_was_made();
    ask_for_it();
  }

  // In his name: after a failure thousands repeat, and in one line they would share one turn.
  void look_what_was_made() {
    history(id_, Piece{.after = 0, .limit = 1, .client = "repeat of " + by_.text},
            [self = this->shared_from_this()](auto entries) {
              if (!entries && !is(entries.error(), Rejection::not_found))
                return self->done_(tl::unexpected(std::move(entries.error())));
              if (entries && !entries->empty())
                if (auto made = self->recognised(self->id_, entries->front().state))
                  return self->done_(*std::move(made));
              self->ask_for_it();  // the first request has not got that far
            });
  }

  void ask_for_it() {
    ask(id_, [self = this->shared_from_this()](Answered<std::optional<Made>> answer) {
      if (answer && *answer) return self->done_(**std::move(answer));
      if (!answer && !is(answer.error(), Rejection::already_exists))
        return self->done_(tl::unexpected(std::move(answer.error())));
      // The id is taken: by a stranger, then another is drawn; or, under a key, by the request that
      // this one repeats, and then what that made is looked at.
      if (!self->has_key_) self->id_ = self->draw();
      self->attempt();
    });
  }

  const MadeOnce once_;
  const UserId by_;
  const Callback<Made> done_;
  Id id_;
  bool has_key_ = false;
  bool is_repeat_ = false;
  int draws_ = 0;
};

}  // namespace usher
