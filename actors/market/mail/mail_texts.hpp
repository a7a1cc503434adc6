// The subject and text of each kind of mail. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/occasion.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/bank_account.hpp"
#include "actors/market/domain/shows/show_message.hpp"
#include "actors/market/language/language.hpp"

namespace usher {

struct MailText {
  std::string subject;
  std::string body;
};

// Whether the tickets or the offer that a mail announces were lost while it waited.
enum class Overtaken : std::uint8_t { no, by_cancellation, otherwise };

// The order's tickets when the mail is sent.
struct OrderNow {
  std::size_t places = 0;  // without those that it has resold; 0 if it is unpaid
  std::size_t valid = 0;
  std::string void_reason = {};  // the latest
  bool is_called_off = false;
  bool is_returned_twice = false;  // its refunds and disputes add up to more than was paid
  bool has_new_codes = false;      // since its address was corrected
  bool is_lost = false;            // by a restore
  bool is_unpaid = false;
  bool has_resold = false;
  bool is_undone = false;  // all its tickets have gone back to a reseller or on sale, for a refund
  Money refunded = {};     // with the refunds that are pending
  Money owed = {};
  Money withheld = {};           // from the proceeds of a resale
  bool is_charged_back = false;  // wholly or in part
  bool is_at_counter = false;
  bool repays_reseller = false;  // it is a resale, whose price is refunded to the reseller's card
  Money resale_fee = {};
  std::vector<std::pair<std::string, std::uint64_t>> extras = {};  // with their quantities
  std::vector<std::string> seats = {};  // that it still has, in the recipient's language
  bool has_invoice = false;
  bool is_gift_card = false;
  std::vector<Occasion> season_nights = {};  // of a renewal, the earliest first
  bool is_test = false;
  bool gets_fee_back = false;  // of a return or an exchange before its show was cancelled
  // Of an order that is paid later.
  TimeMs pay_by = 0;
  Money due = {};  // by transfer
  std::optional<BankAccount> bank = {};
};

struct BasketNow {
  struct Order {
    OrderId id;
    Occasion occasion;
    std::vector<std::string> seats;
    std::string page;  // its path, with a guest's token
    bool is_cancelled = false;
  };
  std::vector<Order> orders = {};
  bool is_exchange = false;          // or a return for a gift card
  std::string from_gift_cards = {};  // these have their currency, or are empty
  std::string excess = {};
  std::string credit = {};
  std::string remainder = {};
  std::string fee = {};
};

struct MailDetails {
  std::string public_url;
  std::string amount;  // with its currency
  std::string token;   // for the kinds that carry a link token
  bool has_pdf = false;
  bool needs_confirmation = false;        // a transferred ticket has no code yet
  std::optional<Occasion> occasion = {};  // of the show, if there is one
  std::optional<Occasion> former = {};    // before its latest change
  bool is_taken_down = false;             // the show has no page any more
  Overtaken overtaken = Overtaken::no;
  OrderNow order = {};
  std::string organisation = {};  // its id, if the mail is to its owner
  std::string show_id = {};
  std::string organizer = {};
  std::optional<ShowMessage> message = {};
  Language language = {};
  std::string guest_page = {};  // the path of a guest's private link
  bool is_at_counter = false;   // the recipient has neither an order page nor a wallet
  std::string account = {};     // the address of MailRequest::to, for a mail that goes elsewhere
  std::string seat = {};
  bool has_lost_account = false;  // by a restore
  bool is_on_resale = false;      // a ticket that has come back
  std::string refunded = {};      // these two are those of `order`, with their currency
  std::string owed = {};
  std::string due = {};  // likewise
  std::string resale_fee = {};
  bool is_confirmed = false;  // the recipient's address
  BasketNow basket = {};
};

[[nodiscard]] MailText mail_text(const MailRequest& request, const MailDetails& details);

// The texts of mail about an account, an organisation or the shop itself.
// Only for those kinds. mail_text() takes every kind.
[[nodiscard]] MailText account_text(const MailRequest& request, const MailDetails& details);

}  // namespace usher
