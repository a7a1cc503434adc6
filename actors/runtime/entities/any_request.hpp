// An Ask<A>, Get<A> or Watch<A> with its type erased, so that one shard actor and one aggregate
// actor serve every aggregate.
#pragma once

#include <caf/actor.hpp>
#include <typeinfo>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/projections/stored_state.hpp"

namespace usher {

class AnyRequest : public caf::ref_counted {
 public:
  AnyRequest(std::string&& to, bool has_command);
  ~AnyRequest() override;

  [[nodiscard]] virtual const std::type_info& type() const = 0;
  [[nodiscard]] virtual void* message() = 0;
  [[nodiscard]] virtual AskOptions options() const = 0;
  [[nodiscard]] virtual Epoch epoch() const = 0;
  // Whether Ask::until is set and does not hold yet.
  [[nodiscard]] virtual bool keeps_waiting(const AnySeen& seen) const = 0;
  virtual void answer(Answered<AnySeen>&& outcome) const = 0;

  [[nodiscard]] TimeMs deadline() const { return options().deadline; }
  void refuse(Failure failure) const;

  const std::string stream;
  const bool is_ask;
};

// The receiver can match the typed message, or call take_request(). `sender` may be null.
void send_request(caf::event_based_actor* sender, const caf::actor& to, RequestPtr request);
// Returns null unless the message came from send_request().
[[nodiscard]] RequestPtr take_request(caf::type_erased_tuple& content);

using SharedCallback = std::shared_ptr<const Callback<AnySeen>>;

namespace detail {

// `done` may be null.
template <class A>
Callback<Seen<A>> relay_to(SharedCallback done) {
  return [done = std::move(done)](Answered<Seen<A>>&& seen) {
    if (!done) return;
    if (!seen) return (*done)(std::unexpected(std::move(seen.error())));
    (*done)(AnySeen{seen->version, std::move(seen->state)});
  };
}

template <class A, class Message>
class TypedRequest final : public AnyRequest {
  static constexpr bool asks = std::is_same_v<Message, Ask<A>>;

 public:
  TypedRequest(std::string&& to, Message&& message)
      : AnyRequest(std::move(to), asks), message_(std::move(message)) {}

  const std::type_info& type() const override { return typeid(Message); }
  void* message() override { return &message_; }
  AskOptions options() const override {
    if constexpr (asks)
      return message_.options;
    else
      return {message_.deadline, {}};
  }
  Epoch epoch() const override {
    if constexpr (asks) return message_.epoch;
    return 0;
  }
  bool keeps_waiting(const AnySeen& seen) const override {
    if constexpr (asks) return message_.until && !message_.until->holds(seen_as<A>(seen));
    return false;
  }
  void answer(Answered<AnySeen>&& outcome) const override {
    message_.done(seen_as<A>(std::move(outcome)));
  }

 private:
  Message message_;
};

}  // namespace detail

template <class A>
RequestPtr Compiled<A>::erase(Ask<A>&& ask) {
  return {new detail::TypedRequest<A, Ask<A>>{stream_of(ask.key), std::move(ask)},
          /*add_ref=*/false};
}
template <class A>
RequestPtr Compiled<A>::erase(Get<A>&& get) {
  return {new detail::TypedRequest<A, Get<A>>{stream_of(get.key), std::move(get)},
          /*add_ref=*/false};
}

}  // namespace usher
