// The bodies of requests about codes, the box office, invoices and messages.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/identity/identity.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

// In characters.
inline constexpr std::size_t code_length_min = 4;  // without blanks and dashes
inline constexpr std::size_t code_length_max = 40;
inline constexpr std::size_t party_name_length_max = 200;
inline constexpr std::size_t postal_address_length_max = 300;
inline constexpr std::size_t tax_id_length_max = 50;
inline constexpr std::size_t invoice_prefix_length_max = 16;
inline constexpr std::size_t invoice_note_length_max = 500;
// So that every text fits its place in the PDF.
inline constexpr std::size_t document_text_lines_max = 6;
inline constexpr std::uint64_t code_uses_max = 1'000'000'000;

struct CodeForm {
  std::string text;  // empty: the shop makes one up
  Voucher::Terms terms;
};
// In an edit, absent fields keep their values from `current`. `zone` is for a form that names none.
[[nodiscard]] Validated<CodeForm> read_code_form(const JsonValue& body,
                                                 const Voucher::State* current,
                                                 const ValidationLimits& limits,
                                                 std::string_view zone = {});
// The field `code`, as a buyer has typed it. Empty if there is none.
[[nodiscard]] Validated<std::string> read_typed_code(const JsonValue& body);

[[nodiscard]] Validated<Contact> read_contact(const JsonValue& body);
// The fields of a sale at the box office that an order does not have.
[[nodiscard]] Validated<AtCounter> read_counter_sale(const JsonValue& body);
[[nodiscard]] Validated<std::vector<WantedMove>> read_moves(const JsonValue& body);

[[nodiscard]] Validated<Invoicer::Details> read_invoice_details(const JsonValue& body,
                                                                Invoicer::Details current);
[[nodiscard]] Validated<ShowMessage> read_message(const JsonValue& body);

struct OrderSearch {
  static constexpr std::size_t length_max = 300;  // an address or a ticket's code fits
  std::string text;
  std::optional<ShowId> show;
};
[[nodiscard]] Validated<OrderSearch> read_order_search(const JsonValue& body);

// Like a contact, but the name and the e-mail address are required.
[[nodiscard]] Validated<Contact> read_guest(const JsonValue& body);
// {email}
[[nodiscard]] Validated<std::string> read_email(const JsonValue& body);

struct GiftForm {
  std::vector<TicketId> tickets;
  std::string email;  // may be empty
};
[[nodiscard]] Validated<GiftForm> read_gift(const JsonValue& body);

inline constexpr std::size_t shop_text_length_max = 60, legal_text_length_max = 40'000;
// {name?, colour?, email?, phone?}
[[nodiscard]] Validated<ShopIdentity::Details> read_shop_details(const JsonValue& body);
// {text}, which may be empty
[[nodiscard]] Validated<std::string> read_legal_text(const JsonValue& body);

}  // namespace usher::http
