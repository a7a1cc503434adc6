// The text in a ticket's QR code (docs/reference/tickets.md), and the secrets of staff links.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"

namespace usher {

struct TicketCode {
  static constexpr std::size_t text_size = 146;

  SigningKey::Number key{};
  TicketId ticket;
  CodeId id;
  std::array<std::uint8_t, 64> signature{};
  bool operator==(const TicketCode&) const = default;

  // Ignores letter case and surrounding white space, which hand scanners change.
  [[nodiscard]] static std::optional<TicketCode> parse(std::string_view text);
  [[nodiscard]] static TicketCode sign(const SigningKey& signer, const TicketId& ticket_id,
                                       const CodeId& code_id);
  [[nodiscard]] std::string text() const;
  [[nodiscard]] bool is_signed_by(const SigningKey& signer) const;
};

// Without 0, 1, I and O.
inline constexpr std::string_view door_reference_digits = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
// What a guest without a scannable code tells the door, such as "K7Q2-M9XD". It is as private as
// the code, and changes with it. Empty if the ticket has no valid code, or its key no seed.
[[nodiscard]] std::string door_reference(const TicketKeys::State& keys, const TicketId& id,
                                         const Ticket::State& ticket);

[[nodiscard]] SigningKey signing_key_from(const std::array<std::uint8_t, 32>& seed);
[[nodiscard]] SigningKey new_signing_key(TimeMs signs_from);

[[nodiscard]] DoorStaffId door_staff_of(const UserId& seller);
[[nodiscard]] std::string staff_token(const DoorStaffId& staff, std::string_view secret);
[[nodiscard]] std::optional<DoorStaffId> door_staff_in(std::string_view token);
[[nodiscard]] std::string staff_token_digest(std::string_view token);

}  // namespace usher
