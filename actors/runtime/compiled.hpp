// The runtime's code that depends on the type of an aggregate or resident. By default, each source
// file compiles the members that it uses. To compile them only once, an application declares
//   extern template struct Compiled<Post>;
// beside Hosted<Post>, and puts this in one source file that includes entities/typed_kind.hpp:
//   template struct Compiled<Post>;
#pragma once

#include <memory>
#include <string_view>

#include "actors/runtime/answers.hpp"

namespace caf {
template <class T>
class intrusive_ptr;
}

namespace usher {

template <class A>
struct Ask;
template <class A>
struct Get;
class AnyRequest;
class Asker;
class Door;
struct AskFrame;
struct Record;
struct ResidentKind;
struct Runtime;
struct Told;
template <class T, class E>
class Task;

// These two let Compiled<A> name the key and the command of an incomplete A.
template <class A>
struct CommandTo {
  typename A::Key key;
  typename A::Command command;
};
template <class A>
struct KeyTo {
  typename A::Key key;
};

using AnyState = std::shared_ptr<const void>;
using RequestPtr = caf::intrusive_ptr<AnyRequest>;  // CAF messages must be copyable

// `A` may be incomplete here. Each group of members is defined in the header named above it.
template <class A>
struct Compiled {
  // entities/typed_kind.hpp
  static const ResidentKind& kind();
  // entities/any_request.hpp
  static RequestPtr erase(Ask<A>&& ask);
  static RequestPtr erase(Get<A>&& get);
  // routing/forwarding.hpp
  static void send(const Runtime& runtime, Ask<A>&& ask);
  static void send(const Runtime& runtime, Get<A>&& get);
  static bool serve(const Runtime& runtime, const AskFrame& frame, Asker asker,
                    const Callback<Told>& done);
  // door.hpp
  static Callback<Seen<A>> admit(Door& door, Callback<Seen<A>>&& done);
  static Task<Seen<A>, Refusal> ask(Door& door, CommandTo<A>&& request, const AskOptions& options);
  static Task<Seen<A>, Refusal> get(Door& door, KeyTo<A>&& request, TimeMs deadline);
  // projections/stored_state.hpp. Both return null if the bytes cannot be decoded.
  static AnyState decode(std::string_view snapshot);
  static AnyState evolve(const void* before, const Record& record);
};

}  // namespace usher
