// The declaration of a route: its handler, and what is read from the request before that runs.
//
//   Reply list_orders(Context&, const Request&, const Session& session, const Paging& paging);
//   routes.on("GET", "/api/orders", {list_orders, signed_in, Paged{}});
//
// An input is a function of the context and the request that gives a task or a std::expected. The
// inputs are read in their order, so the first one that fails decides the response. Their values
// become the handler's arguments. inputs.hpp, sessions.hpp and paging.hpp have the common ones.
// After them, a field or parameter that the operation does not have is refused.
#pragma once

#include <concepts>
#include <functional>
#include <optional>
#include <tuple>
#include <utility>

#include "http/core/reply.hpp"

namespace usher::http {

struct Context;
class KnownInput;

// A check that comes before the inputs and gives the handler no argument.
struct Guard {
  std::optional<Response> (*refusal)(Context&, const Request&) = nullptr;
};

namespace route_detail {

[[nodiscard]] std::expected<void, Response> refuse_unknown(const KnownInput* known,
                                                           const Context& context,
                                                           const Request& request);

// An input may also take the value of the first one, as a list takes its owner.
template <class Input, class First>
auto read_after(const First& first, const Input& input, Context& context, const Request& request) {
  if constexpr (std::invocable<const Input&, Context&, const Request&, const First&>)
    return input(context, request, first);
  else
    return input(context, request);
}

// The handler is a member and no argument of the coroutine, because GCC 16 crashes on a coroutine
// frame that holds a pointer to a function whose signature has a type of an unnamed namespace.
template <class Handle, class... Inputs>
struct HandlerWithInputs {
  static_assert(sizeof...(Inputs) <= 3, "combine some inputs into one");

  // The cases are written out, because GCC miscompiles several awaits in one initializer.
  Reply operator()(Context& context, const Request& request, const KnownInput* known) {
    auto first = co_await std::get<0>(inputs)(context, request);
    if constexpr (sizeof...(Inputs) == 1) {
      co_await refuse_unknown(known, context, request);
      co_return co_await handle(context, request, first);
    } else {
      auto second = co_await read_after(first, std::get<1>(inputs), context, request);
      if constexpr (sizeof...(Inputs) == 2) {
        co_await refuse_unknown(known, context, request);
        co_return co_await handle(context, request, first, second);
      } else {
        auto third = co_await read_after(first, std::get<2>(inputs), context, request);
        co_await refuse_unknown(known, context, request);
        co_return co_await handle(context, request, first, second, third);
      }
    }
  }

  Handle handle;
  const std::tuple<Inputs...> inputs;
};

template <class Input>
bool allows_partial(const Input& input) {
  if constexpr (requires { input.may_be_partial; })
    return input.may_be_partial;
  else
    return false;
}

}  // namespace route_detail

class Route {
 public:
  using Run = std::function<Reply(Context&, const Request&)>;

  Route() = default;

  template <class Handle, class... Inputs>
  Route(Handle handle, Inputs... inputs)
      : Route(std::move(handle), Guard{}, std::move(inputs)...) {}

  template <class Handle, class... Inputs>
  Route(Handle handle, Guard guard, Inputs... inputs)
      : guard_(guard), may_be_partial_((route_detail::allows_partial(inputs) || ...)) {
    if constexpr (sizeof...(Inputs) == 0)
      run_ = std::move(handle);
    else
      run_with_inputs_ = route_detail::HandlerWithInputs<Handle, Inputs...>{
          std::move(handle), std::tuple{std::move(inputs)...}};
  }

  explicit operator bool() const { return run_ || run_with_inputs_; }
  // It must outlive the route.
  void take_only(const KnownInput& known) { known_ = &known; }

  // The route, the context and the request must outlive the reply.
  Reply operator()(Context& context, const Request& request) const;

 private:
  Guard guard_;
  bool may_be_partial_ = false;
  const KnownInput* known_ = nullptr;  // null: it takes anything
  Run run_;
  std::function<Reply(Context&, const Request&, const KnownInput*)> run_with_inputs_;  // instead
};

}  // namespace usher::http
