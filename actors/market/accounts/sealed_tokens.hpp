// Tokens that the shop hands out and takes back: links in mail, and places in a waiting room. They
// are encrypted and authenticated under a key derived from JWT_KEY and their purpose.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"

namespace usher {

inline constexpr std::size_t sealed_token_bytes_max = 2'048;

struct AccountLink {
  UserId user;
  std::string password_mark;     // makes a reset link single-use; a sign-in link has its mail's id
  std::string new_address = {};  // only for a change of address, and for a sign-in link
  bool operator==(const AccountLink&) const = default;
};
[[nodiscard]] AccountLink link_for(const Account::State& account);

// Reading gives nullopt for a token that is damaged, expired or made for anything else.
[[nodiscard]] std::string link_token(std::string_view key, MailKind purpose,
                                     const AccountLink& link, TimeMs until);
[[nodiscard]] std::optional<AccountLink> read_link_token(std::string_view key, MailKind purpose,
                                                         std::string_view token, TimeMs now);

// A sign-in link from the server's command line also makes its account an operator.
enum class OperatorLink : std::uint8_t {
  first,  // it works only while the shop has no operator
  further,
  recovery,  // it also removes the account's second factor
};
[[nodiscard]] std::string operator_link_token(std::string_view key, OperatorLink kind,
                                              const std::string& address, TimeMs until);
// nullopt for a sign-in link that was mailed.
[[nodiscard]] std::optional<OperatorLink> operator_link_in(const AccountLink& link);

// The secret of a second factor while the user sets it up.
[[nodiscard]] std::string enrolment_token(std::string_view key, const UserId& user,
                                          const std::string& secret, TimeMs until);
[[nodiscard]] std::optional<std::string> read_enrolment_token(std::string_view key,
                                                              const UserId& user,
                                                              std::string_view token, TimeMs now);

// An invitation's token is only signed, so it is always the same. The organisation knows its
// expiry.
struct InvitationLink {
  UserId seller;
  std::string invitation;  // its id in hex
};
[[nodiscard]] std::string invitation_token(std::string_view key, const InvitationLink& link);
[[nodiscard]] std::optional<InvitationLink> read_invitation_token(std::string_view key,
                                                                  std::string_view token);

// An id and a time with a signature. The reader decides by that time whether it still counts.
enum class TokenKind : char { guest = 'g', visitor = 'v', gift = 'f' };
[[nodiscard]] std::string signed_id(std::string_view key, TokenKind kind, const OrderId& id,
                                    TimeMs epoch = 0);
struct SignedId {
  OrderId id;  // all ids have this form
  TimeMs epoch = 0;
};
[[nodiscard]] bool has_kind(std::string_view token, TokenKind kind);
[[nodiscard]] std::optional<SignedId> read_signed_id(std::string_view key, TokenKind kind,
                                                     std::string_view token);

// WaitingRoom::Visit::visitor. A place token is bound to it, and so to one show and one user.
[[nodiscard]] std::uint64_t visitor_id(std::string_view key, const RoomId& room,
                                       const UserId& user);
struct PlaceKey {
  std::string text;
};
[[nodiscard]] PlaceKey place_key(std::string_view key, std::uint64_t visitor);
[[nodiscard]] std::string place_token(const PlaceKey& key, const WaitingRoom::Place& place,
                                      TimeMs now);
[[nodiscard]] std::optional<WaitingRoom::Place> read_place_token(const PlaceKey& key,
                                                                 std::string_view token,
                                                                 TimeMs now);

}  // namespace usher
