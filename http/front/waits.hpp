// The answers that the coroutines of one io thread wait for, so that nobody waits for ever when the
// front stops: the client of a route that is given up gets 503 (service/reply.hpp).
#pragma once

namespace usher::http {

// One in the ring of its thread; only that thread touches it. Or the ring itself.
class Wait {
 public:
  Wait() = default;
  Wait(const Wait&) = delete;
  Wait& operator=(const Wait&) = delete;
  virtual ~Wait() { leave(); }

  static Wait& ring_of_thread() {
    static thread_local Wait ring;
    return ring;
  }
  void join(Wait& ring) {
    before_ = ring.before_;
    after_ = &ring;
    before_->after_ = ring.before_ = this;
  }
  void leave() {
    before_->after_ = after_;
    after_->before_ = before_;
    before_ = after_ = this;
  }
  // Everybody in this ring, but for those who join it meanwhile.
  void give_up_all() {
    Wait given_up;
    given_up.join(*this);
    leave();  // the others stay in the ring of `given_up`
    while (given_up.after_ != &given_up) {
      Wait& next = *given_up.after_;
      next.leave();
      next.give_up();
    }
  }

 private:
  virtual void give_up() {}

  Wait* before_ = this;
  Wait* after_ = this;
};

}  // namespace usher::http
