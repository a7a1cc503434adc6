#include "actors/market/core/sealing.hpp"

#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>
#include <memory>

#include "base/byte_order_mark.hpp"

namespace usher {
namespace {

constexpr std::size_t nonce_bytes = 12, tag_bytes = 16;
constexpr std::string_view purpose = "usher: secrets of webhooks";

struct FreeContext {
  void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
  void operator()(EVP_MAC_CTX* context) const { EVP_MAC_CTX_free(context); }
};
using Context = std::unique_ptr<EVP_CIPHER_CTX, FreeContext>;
using MacContext = std::unique_ptr<EVP_MAC_CTX, FreeContext>;

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
unsigned char* bytes_of(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

// Null: there is none.
MacContext new_hmac() {
  // Never freed, as workers may outlive main().
  static EVP_MAC* const hmac = EVP_MAC_fetch(nullptr, OSSL_MAC_NAME_HMAC, nullptr);
  MacContext made{hmac ? EVP_MAC_CTX_new(hmac) : nullptr};
  std::string digest = OSSL_DIGEST_NAME_SHA2_256;
  const std::array settings{
      OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest.data(), 0),
      OSSL_PARAM_construct_end()};
  if (!made || EVP_MAC_CTX_set_params(made.get(), settings.data()) != 1) return {};
  return made;
}

// OpenSSL would look it up for each use. Never freed, like the HMAC.
const EVP_CIPHER* aes_gcm() {
  static const EVP_CIPHER* const cipher = EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr);
  return cipher;
}

// A key whose data is null means the context's last key. Empty on failure.
std::string mac_with(MacContext& context, std::string_view key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  std::size_t size = 0;
  if (!context) context = new_hmac();
  const bool is_done = context &&
                       EVP_MAC_init(context.get(), bytes_of(key), key.size(), nullptr) == 1 &&
                       EVP_MAC_update(context.get(), bytes_of(text), text.size()) == 1 &&
                       EVP_MAC_final(context.get(), mac.data(), &size, mac.size()) == 1;
  if (!is_done) return {};
  return {reinterpret_cast<const char*>(mac.data()), size};
}

}  // namespace

// Preparing a key takes as long as signing a token, so each thread keeps its last few.
std::string hmac_of(std::string_view key, std::string_view text) {
  struct Prepared {
    std::string key;       // empty: none
    std::size_t hash = 0;  // spares most of the slow comparisons in constant time
    MacContext context;
  };
  constexpr std::size_t kept_keys = 8, kept_key_bytes_max = 256;
  thread_local std::array<Prepared, kept_keys> kept;
  const std::size_t hash = std::hash<std::string_view>{}(key);
  const auto found = std::ranges::find_if(kept, [key, hash](const Prepared& each) {
    return each.hash == hash && !key.empty() && each.key.size() == key.size() &&
           CRYPTO_memcmp(each.key.data(), key.data(), key.size()) == 0;
  });
  const bool is_kept = found != kept.end();
  const auto used = is_kept ? found : kept.end() - 1;
  std::rotate(kept.begin(), used, used + 1);
  Prepared& own = kept.front();
  const std::string_view new_key = key.empty() ? "" : key;
  std::string mac = mac_with(own.context, is_kept ? std::string_view{} : new_key, text);
  own.key = mac.empty() || key.size() > kept_key_bytes_max ? "" : key;
  own.hash = hash;
  return mac;
}

// nonce, tag, text
std::string seal(std::string_view key, std::string_view secret) {
  const auto own_key = hmac_of(key, purpose);
  std::string sealed(nonce_bytes + tag_bytes + secret.size(), '\0');
  auto* const nonce = bytes_of(sealed);
  auto* const tag = nonce + nonce_bytes;
  int size = 0;
  const Context context{EVP_CIPHER_CTX_new()};
  const bool is_done =
      context && !own_key.empty() && RAND_bytes(nonce, nonce_bytes) == 1 &&
      EVP_EncryptInit_ex(context.get(), aes_gcm(), nullptr, bytes_of(own_key), nonce) == 1 &&
      EVP_EncryptUpdate(context.get(), tag + tag_bytes, &size, bytes_of(secret),
                        static_cast<int>(secret.size())) == 1 &&
      EVP_EncryptFinal_ex(context.get(), tag + tag_bytes + size, &size) == 1 &&
      EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_GET_TAG, tag_bytes, tag) == 1;
  return is_done ? sealed : std::string{};
}

static std::optional<std::string> unseal_exactly(std::string_view key, std::string_view sealed) {
  if (sealed.size() < nonce_bytes + tag_bytes) return std::nullopt;
  const auto own_key = hmac_of(key, purpose);
  std::string tag{sealed.substr(nonce_bytes, tag_bytes)};
  const auto text = sealed.substr(nonce_bytes + tag_bytes);
  std::string secret(text.size(), '\0');
  int size = 0;
  const Context context{EVP_CIPHER_CTX_new()};
  const bool is_done =
      context && !own_key.empty() &&
      EVP_DecryptInit_ex(context.get(), aes_gcm(), nullptr, bytes_of(own_key), bytes_of(sealed)) ==
          1 &&
      EVP_DecryptUpdate(context.get(), bytes_of(secret), &size, bytes_of(text),
                        static_cast<int>(text.size())) == 1 &&
      EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_SET_TAG, tag_bytes, bytes_of(tag)) == 1 &&
      EVP_DecryptFinal_ex(context.get(), bytes_of(secret) + size, &size) == 1;
  return is_done ? std::optional{secret} : std::nullopt;
}

// Release 0.2.0 sealed secrets under the key including its byte order mark, if it had one.
std::optional<std::string> unseal(std::string_view key, std::string_view sealed) {
  if (auto secret = unseal_exactly(key, sealed)) return secret;
  const bool has_bom = key.starts_with(utf8_bom) && key != utf8_bom;
  if (has_bom) return unseal_exactly(without_bom(key), sealed);
  return unseal_exactly(std::string{utf8_bom}.append(key), sealed);
}

}  // namespace usher
