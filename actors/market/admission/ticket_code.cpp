#include "actors/market/admission/ticket_code.hpp"

#include <openssl/rand.h>
#include <openssl/sha.h>
#include <sodium.h>

#include <algorithm>

#include "actors/market/core/sealing.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "base/hex.hpp"
#include "base/invariant.hpp"
#include "base/text.hpp"

namespace usher {
namespace code_format {
namespace {

constexpr std::string_view prefix = "U1";
constexpr std::string_view signing_context = "usher ticket 1";
constexpr std::string_view staff_prefix = "door_";
constexpr std::string_view base32_digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

// libsodium's form of a private key: the seed, and then the public key.
using KeyPair = std::array<std::uint8_t, crypto_sign_ed25519_SECRETKEYBYTES>;

// Deriving a key takes as long as a signature, and nearly all codes have the same one. The stored
// public key is not used, because signing with a wrong one would reveal the private key.
const KeyPair& key_pair(const std::array<std::uint8_t, 32>& seed) {
  thread_local std::optional<KeyPair> pair;
  if (!pair || sodium_memcmp(seed.data(), pair->data(), seed.size()) != 0) {
    std::array<std::uint8_t, crypto_sign_ed25519_PUBLICKEYBYTES> public_key{};
    crypto_sign_ed25519_seed_keypair(public_key.data(), pair.emplace().data(), seed.data());
  }
  return *pair;
}

// libsodium asks for this before any other call.
[[maybe_unused]] const bool has_sodium = [] {
  const bool is_ready = sodium_init() >= 0;
  INVARIANT(is_ready);
  return is_ready;
}();

std::array<std::uint8_t, 32> secret() {
  std::array<std::uint8_t, 32> bytes{};
  const int drawn = RAND_priv_bytes(bytes.data(), static_cast<int>(bytes.size()));
  INVARIANT(drawn == 1);
  return bytes;
}

ByteWriter payload_after(std::string_view start, const TicketCode& code) {
  ByteWriter out;
  out.raw(start);
  put(out, code.key);
  put(out, code.ticket);
  put(out, code.id);
  return out;
}

const unsigned char* unsigned_data(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

int digit_value(char digit) {
  const char lower = lower_ascii(digit);
  if (lower >= 'a' && lower <= 'z') return lower - 'a';
  return digit >= '2' && digit <= '7' ? digit - '2' + 26 : -1;
}

}  // namespace
}  // namespace code_format

// 90 bytes are exactly 144 digits, so there is no padding and each code has one spelling.
std::string TicketCode::text() const {
  ByteWriter out = code_format::payload_after({}, *this);
  put(out, signature);
  std::string digits{code_format::prefix};
  unsigned pending = 0, bits = 0;
  for (const char byte : out.take()) {
    pending = pending << 8 | static_cast<unsigned char>(byte);
    for (bits += 8; bits >= 5; bits -= 5)
      digits += code_format::base32_digits[pending >> (bits - 5) & 31];
  }
  return digits;
}

std::optional<TicketCode> TicketCode::parse(std::string_view text) {
  text = trimmed(text, blanks_and_line_ends);
  if (text.size() != text_size || lower_ascii(text[0]) != 'u' || text[1] != '1')
    return std::nullopt;
  std::string bytes;
  unsigned pending = 0, bits = 0;
  for (const char digit : text.substr(code_format::prefix.size())) {
    const int value = code_format::digit_value(digit);
    if (value < 0) return std::nullopt;
    pending = pending << 5 | static_cast<unsigned>(value);
    for (bits += 5; bits >= 8; bits -= 8) bytes += static_cast<char>(pending >> (bits - 8));
  }
  ByteReader in{bytes};
  TicketCode code;
  get(in, code.key);
  get(in, code.ticket);
  get(in, code.id);
  get(in, code.signature);
  return code;
}

TicketCode TicketCode::sign(const SigningKey& signer, const TicketId& ticket_id,
                            const CodeId& code_id) {
  INVARIANT(signer.has_seed());
  TicketCode code{signer.number(), ticket_id, code_id};
  const std::string message = code_format::payload_after(code_format::signing_context, code).take();
  crypto_sign_ed25519_detached(code.signature.data(), nullptr, code_format::unsigned_data(message),
                               message.size(), code_format::key_pair(signer.seed).data());
  return code;
}

bool TicketCode::is_signed_by(const SigningKey& signer) const {
  const std::string message =
      code_format::payload_after(code_format::signing_context, *this).take();
  return crypto_sign_ed25519_verify_detached(signature.data(), code_format::unsigned_data(message),
                                             message.size(), signer.public_key.data()) == 0;
}

std::string door_reference(const TicketKeys::State& keys, const TicketId& id,
                           const Ticket::State& ticket) {
  constexpr std::string_view digits = door_reference_digits;
  constexpr std::size_t length = 8;
  const auto code = ticket.valid_code();
  if (!code || !keys.signer_of(*code).has_seed()) return {};
  const auto& seed = keys.signer_of(*code).seed;
  const std::string digest =
      hmac_of(std::string{seed.begin(), seed.end()}, "door reference " + id.hex() + code->hex());
  std::string reference;
  for (std::size_t i = 0; i < length; ++i) {
    if (i == length / 2) reference += '-';
    reference += digits[static_cast<unsigned char>(digest.at(i)) % digits.size()];
  }
  return reference;
}

SigningKey signing_key_from(const std::array<std::uint8_t, 32>& seed) {
  SigningKey key{seed};
  crypto_sign_ed25519_sk_to_pk(key.public_key.data(), code_format::key_pair(seed).data());
  return key;
}

SigningKey new_signing_key(TimeMs signs_from) {
  SigningKey key = signing_key_from(code_format::secret());
  key.signs_from = signs_from;
  return key;
}

std::string staff_token_digest(std::string_view token) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(code_format::unsigned_data(token), token.size(), digest.data());
  return {digest.begin(), digest.end()};
}

DoorStaffId door_staff_of(const UserId& seller) {
  const std::string digest = staff_token_digest(seller.text);
  DoorStaffId::Bytes bytes{};
  std::copy_n(digest.begin(), bytes.size(), bytes.begin());
  return DoorStaffId{bytes};
}

std::string staff_token(const DoorStaffId& staff, std::string_view secret) {
  return std::string{code_format::staff_prefix} + staff.hex() + to_hex(secret);
}

std::optional<DoorStaffId> door_staff_in(std::string_view token) {
  if (!token.starts_with(code_format::staff_prefix)) return std::nullopt;
  return DoorStaffId::parse(token.substr(code_format::staff_prefix.size(), 2 * DoorStaffId::size));
}

}  // namespace usher
