#include "http/sales/order_request.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/domain/shows/show_ids.hpp"
#include "http/codes/code_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"

namespace usher::http {
namespace order_request {
namespace {

using Type = FieldShape::Type;

constexpr std::size_t category_bytes_max = 1'000;

Phrase wrong_size() { return phrase("An order must have 1 to {0} tickets", Order::tickets_max); }

void read_category(const FormField& field, WantedItem& item) {
  item.category = field.text();
  if (field.is_given() && (!field.is_string() || item.category.size() > category_bytes_max))
    field.report(phrase("Category must be the name of one of the show's categories"));
}

// Only a JSON number.
struct Quantity {
  using Value = std::uint64_t;
  std::uint64_t min;

  void read(const FormField& field, Value& value) const {
    if (!field.is_given()) return;
    const auto count = field.as_unsigned();
    if (!count) return field.report(phrase("Quantity must be a positive whole number"));
    if (*count < min || *count > Order::tickets_max) return field.report(wrong_size());
    value = *count;
  }
  [[nodiscard]] FieldShape shape() const {
    return {.type = Type::number, .min = min, .max = Order::tickets_max};
  }
};

Form<WantedItem> wish_of_at_least(std::uint64_t quantity_min) {
  return {code::invalid_order,
          {[](const FormField& form, WantedItem&) {
             if (!form.is_object())
               form["items"].report(phrase("Expected an object with category and quantity"));
           },
           {"category", read_category},
           {"quantity", {}, Quantity{quantity_min}, &WantedItem::quantity}},
          Reports::first};
}

void add_chosen(const FormField& list, const std::string& category,
                std::vector<WantedItem>& items) {
  const Phrase not_ids = phrase("ticketIds must be a list of ticket ids");
  if (!list.is_array()) return list.report(not_ids);
  if (items.size() + list.size() > Order::tickets_max) return list.report(wrong_size());
  for (const JsonValue& value : list.items()) {
    const auto id = as::parse_id<TicketId>(value);
    if (!id) return list.report(not_ids);
    if (std::ranges::contains(items, id, &WantedItem::ticket))
      return list.report(phrase("Ticket {0} is listed twice", id->hex()));
    items.push_back({category, 1, false, id});
  }
}

struct ItemDraft : WantedItem {
  std::vector<WantedItem>* all = nullptr;
};

void add_item(const FormField& ids, ItemDraft& item) {
  if (ids.is_given() == ids.sibling("quantity").is_given())
    ids.sibling("items").report(phrase("Each item must have either quantity or ticketIds"));
  else if (ids.is_given())
    add_chosen(ids, item.category, *item.all);
  else if (item.quantity > 0)
    item.all->push_back(static_cast<const WantedItem&>(item));
}

const Form<WantedItem> amount_form = wish_of_at_least(0);

const Form<ItemDraft> item_form{
    std::nullopt,
    {amount_form,
     {"together", phrase("Together"), as::Flag{}, &ItemDraft::together},
     {"ticketIds", {}, as::described(Type::list, {}, Order::tickets_max), add_item}}};

void read_items(const FormField& list, OrderRequest& order) {
  if (list.is_given() && !list.is_array()) return list.report(phrase("Items must be a list"));
  if (list.size() > Order::tickets_max) return list.report(wrong_size());
  for (const FormField& each : list.items()) {
    ItemDraft item{{}, &order.items};
    item_form.read(each.as_root(), item);
  }
}

void check_whole_order(const FormField& form, OrderRequest& order) {
  std::uint64_t count = 0;
  std::optional<ShowId> show = order.show;
  for (const WantedItem& item : order.items) {
    count += item.quantity;
    if (!item.ticket && !order.show)
      return form["showId"].report(phrase("showId must be provided"));
    if (!item.ticket) continue;
    if (show && show != show_of(*item.ticket))
      return form["ticketIds"].report(phrase("All tickets of an order must belong to one show"));
    show = show_of(*item.ticket);
  }
  if (count == 0 || count > Order::tickets_max) form["items"].report(wrong_size());
}

}  // namespace
}  // namespace order_request

const Form<WantedItem> wish_form = order_request::wish_of_at_least(1);

const Form<OrderRequest> items_form{
    code::invalid_order,
    {{"ticketIds",
      {},
      as::described(FieldShape::Type::list, {}, Order::tickets_max),
      [](const FormField& list, OrderRequest& order) {
        if (list.is_given()) order_request::add_chosen(list, {}, order.items);
      }},
     {"items",
      {},
      as::described(FieldShape::Type::list, {}, Order::tickets_max, &order_request::item_form),
      order_request::read_items},
     order_request::check_whole_order,
     {typed_code_form, &OrderRequest::code},
     [](const FormField& form, OrderRequest& order) {
       if (!order.code.empty() && !form.has_form_failed()) order.show = order.show_id();
     }},
    Reports::first};

const Form<OrderRequest> order_form{code::invalid_order,
                                    {{"showId",
                                      [](const FormField& field, OrderRequest& order) {
                                        order.show = as::parse_id<ShowId>(field);
                                        if (field.is_given() && !order.show)
                                          field.report(phrase("showId must be the id of a show"));
                                      }},
                                     items_form},
                                    Reports::first};

const Form<TicketId> single_ticket_form{
    std::nullopt,
    {{"ticketId",
      {},
      as::CourseId<TicketId>{phrase("TicketId must be provided"), code::ticket_id_required},
      itself}}};

std::vector<std::string> order_fingerprint(const OrderRequest& wanted) {
  if (wanted.names_one_ticket()) return {wanted.items.front().ticket->hex()};
  std::vector<std::string> parts{wanted.show ? wanted.show->hex() : ""};
  for (const WantedItem& item : wanted.items) {
    parts.push_back(item.category);
    parts.push_back(item.ticket
                        ? item.ticket->hex()
                        : std::to_string(item.quantity) + (item.together ? " together" : ""));
  }
  if (!wanted.code.empty()) parts.push_back(wanted.code);
  for (const WantedExtra& extra : wanted.additions.extras)
    parts.push_back(std::format("{} of {} {}", extra.quantity, extra.amount.value_or(Money{}).minor,
                                extra.name));
  if (const auto& later = wanted.additions.pay_later)
    parts.emplace_back(later->wants_invoice ? "later, by invoice" : "later");
  if (const auto& terms = wanted.additions.basket_terms) {
    parts.emplace_back("by basket");
    if (terms->replaces)
      for (const TicketId& ticket : terms->replaces->tickets) parts.push_back(ticket.hex());
  }
  return parts;
}

}  // namespace usher::http
