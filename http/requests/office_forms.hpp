// The bodies of requests about codes, the box office, invoices and messages.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/accounts/identity.hpp"
#include "actors/market/domain/sales/invoicer.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "http/requests/validation.hpp"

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
// In an edit, absent fields keep their values from `current`.
[[nodiscard]] Validated<CodeForm> read_code_form(std::string_view json,
                                                 const Voucher::State* current,
                                                 const ValidationLimits& limits);
// The field `code`, as a buyer has typed it. Empty if there is none.
[[nodiscard]] Validated<std::string> read_typed_code(std::string_view json);

[[nodiscard]] Validated<Contact> read_contact(std::string_view json);
// The fields of a sale at the box office that an order does not have.
[[nodiscard]] Validated<AtCounter> read_counter_sale(std::string_view json);
[[nodiscard]] Validated<std::vector<WantedMove>> read_moves(std::string_view json);

[[nodiscard]] Validated<Invoicer::Details> read_invoice_details(std::string_view json,
                                                                Invoicer::Details current);
[[nodiscard]] Validated<ShowMessage> read_message(std::string_view json);

struct OrderSearch {
  static constexpr std::size_t length_max = 300;  // an address or a ticket's code fits
  std::string text;
  std::optional<ShowId> show;
};
[[nodiscard]] Validated<OrderSearch> read_order_search(std::string_view json);

// Like a contact, but the name and the e-mail address are required.
[[nodiscard]] Validated<Contact> read_guest(std::string_view json);
// {email}
[[nodiscard]] Validated<std::string> read_email(std::string_view json);

struct GiftForm {
  std::vector<TicketId> tickets;
  std::string email;  // may be empty
};
[[nodiscard]] Validated<GiftForm> read_gift(std::string_view json);

inline constexpr std::size_t shop_text_length_max = 60, legal_text_length_max = 40'000;
// {name?, colour?, email?, phone?}
[[nodiscard]] Validated<ShopIdentity::Details> read_shop_details(std::string_view json);
// {text}, which may be empty
[[nodiscard]] Validated<std::string> read_legal_text(std::string_view json);

}  // namespace usher::http
