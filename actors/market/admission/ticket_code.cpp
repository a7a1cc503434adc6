#include "actors/market/admission/ticket_code.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <algorithm>
#include <memory>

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

using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Digest = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

Key private_key(const std::array<std::uint8_t, 32>& seed) {
  Key key{EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.data(), seed.size()),
          EVP_PKEY_free};
  INVARIANT(key != nullptr);
  return key;
}

// Deriving a key takes as long as a signature, and nearly all codes have the same one.
EVP_PKEY* signing_key(const std::array<std::uint8_t, 32>& seed) {
  thread_local std::array<std::uint8_t, 32> last_seed{};
  thread_local Key key{nullptr, EVP_PKEY_free};
  if (!key || CRYPTO_memcmp(seed.data(), last_seed.data(), seed.size()) != 0) {
    key = private_key(seed);
    last_seed = seed;
  }
  return key.get();
}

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
  EVP_PKEY* secret = code_format::signing_key(signer.seed);
  const code_format::Digest digest{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  std::size_t size = code.signature.size();
  const bool is_signed = digest &&
                         EVP_DigestSignInit(digest.get(), nullptr, nullptr, nullptr, secret) == 1 &&
                         EVP_DigestSign(digest.get(), code.signature.data(), &size,
                                        code_format::unsigned_data(message), message.size()) == 1;
  INVARIANT(is_signed);
  return code;
}

bool TicketCode::is_signed_by(const SigningKey& signer) const {
  const std::string message =
      code_format::payload_after(code_format::signing_context, *this).take();
  const code_format::Key known{
      EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, signer.public_key.data(),
                                  signer.public_key.size()),
      EVP_PKEY_free};
  const code_format::Digest digest{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  const bool is_valid =
      known && digest &&
      EVP_DigestVerifyInit(digest.get(), nullptr, nullptr, nullptr, known.get()) == 1 &&
      EVP_DigestVerify(digest.get(), signature.data(), signature.size(),
                       code_format::unsigned_data(message), message.size()) == 1;
  if (!is_valid) ERR_clear_error();  // TLS connections share this thread's error queue
  return is_valid;
}

std::string door_reference(const TicketKeys::State& keys, const TicketId& id,
                           const Ticket::State& ticket) {
  constexpr std::string_view digits = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";  // without 0, 1, I and O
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
  std::size_t size = key.public_key.size();
  const int derived = EVP_PKEY_get_raw_public_key(code_format::private_key(seed).get(),
                                                  key.public_key.data(), &size);
  INVARIANT(derived == 1);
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
