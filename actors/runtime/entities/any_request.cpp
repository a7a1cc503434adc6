#include "actors/runtime/entities/any_request.hpp"

#include <caf/event_based_actor.hpp>

namespace usher {
namespace {

// Presents a request to CAF as its typed message, without instantiating CAF's templates for that
// type. Like any other message that holds a callback, it cannot be serialized.
struct RequestContent final : caf::detail::message_data {
  explicit RequestContent(RequestPtr sent) : request(std::move(sent)) {}

  std::size_t size() const noexcept override { return 1; }
  // All types that are not built into CAF have the number 0, and so the same token.
  std::uint32_t type_token() const noexcept override { return caf::make_type_token<Tick>(); }
  caf::rtti_pair type(std::size_t) const noexcept override { return {0, &message_type}; }
  const void* get(std::size_t) const noexcept override { return request->message(); }
  void* get_mutable(std::size_t) override { return request->message(); }
  std::string stringify(std::size_t) const override { return message_type.name(); }
  RequestContent* copy() const override { return new RequestContent{request}; }
  caf::type_erased_value_ptr copy(std::size_t) const override {
    CAF_RAISE_ERROR("cannot copy a request");
  }
  caf::error load(std::size_t, caf::deserializer&) override { return caf::sec::unknown_type; }
  caf::error save(std::size_t, caf::serializer&) const override { return caf::sec::unknown_type; }

  RequestPtr request;
  const std::type_info& message_type = request->type();
};

// Holds the content inline, which saves the allocation of a caf::message.
struct RequestElement final : caf::mailbox_element {
  RequestElement(caf::strong_actor_ptr from, RequestPtr request)
      : mailbox_element(std::move(from), caf::make_message_id(), {}), held(std::move(request)) {}

  caf::type_erased_tuple& content() override { return held; }
  const caf::type_erased_tuple& content() const override { return held; }
  caf::message move_content_to_message() override { return copy_content_to_message(); }
  caf::message copy_content_to_message() const override {
    return caf::message{RequestContent::cow_ptr{held.copy(), /*add_ref=*/false}};
  }

  RequestContent held;
};

}  // namespace

AnyRequest::AnyRequest(std::string&& to, bool has_command)
    : stream(std::move(to)), is_ask(has_command) {}
AnyRequest::~AnyRequest() = default;

void AnyRequest::refuse(Failure failure) const { answer(failed_with(failure)); }

void send_request(caf::event_based_actor* sender, const caf::actor& to, RequestPtr request) {
  if (!to) return;
  caf::mailbox_element_ptr element{
      new RequestElement{sender ? sender->ctrl() : nullptr, std::move(request)}};
  to->enqueue(std::move(element), sender ? sender->context() : nullptr);
}

RequestPtr take_request(caf::type_erased_tuple& content) {
  if (typeid(content) != typeid(RequestContent)) return nullptr;
  return std::move(static_cast<RequestContent&>(content).request);
}

}  // namespace usher
