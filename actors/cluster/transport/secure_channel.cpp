#include "actors/cluster/transport/secure_channel.hpp"

#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/kdf.h>
#include <openssl/params.h>
#include <openssl/ssl.h>

#include <algorithm>

#include "base/byte_order_mark.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

constexpr std::string_view purpose = "usher links 1";  // of the key that is made
constexpr std::string_view identity = "usher";         // there is one key only
const auto* const identity_bytes = reinterpret_cast<const unsigned char*>(identity.data());
constexpr std::size_t key_bytes = 32;
constexpr const char* cipher = "TLS_AES_128_GCM_SHA256";
constexpr std::array<unsigned char, 2> cipher_number = {0x13, 0x01};

// HKDF with SHA-256, RFC 5869.
std::array<unsigned char, key_bytes> derive(std::string_view secret) {
  const auto bytes = [](std::string_view text) {
    return const_cast<char*>(text.data());  // NOLINT: OpenSSL only reads it
  };
  std::string digest = "SHA256";
  const std::array<OSSL_PARAM, 4> parameters = {
      OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, digest.data(), 0),
      OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_KEY, bytes(secret), secret.size()),
      OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_INFO, bytes(purpose), purpose.size()),
      OSSL_PARAM_construct_end()};
  std::array<unsigned char, key_bytes> key{};
  EVP_KDF* function = EVP_KDF_fetch(nullptr, "HKDF", nullptr);
  EVP_KDF_CTX* context = EVP_KDF_CTX_new(function);
  const bool is_made =
      context != nullptr && EVP_KDF_derive(context, key.data(), key.size(), parameters.data()) == 1;
  EVP_KDF_CTX_free(context);
  EVP_KDF_free(function);
  INVARIANT(is_made);
  return key;
}

// A session that was never held, as OpenSSL wants a key that both sides have.
SSL_SESSION* session_of(SSL* tls) {
  const auto* key = static_cast<const unsigned char*>(SSL_get_app_data(tls));
  SSL_SESSION* session = SSL_SESSION_new();
  const SSL_CIPHER* used = SSL_CIPHER_find(tls, cipher_number.data());
  if (session != nullptr && used != nullptr &&
      SSL_SESSION_set1_master_key(session, key, key_bytes) == 1 &&
      SSL_SESSION_set_cipher(session, used) == 1 &&
      SSL_SESSION_set1_id_context(session, identity_bytes, identity.size()) == 1 &&
      SSL_SESSION_set_protocol_version(session, TLS1_3_VERSION) == 1)
    return session;
  SSL_SESSION_free(session);
  return nullptr;
}

int offer_key(SSL* tls, const EVP_MD*, const unsigned char** name, std::size_t* name_size,
              SSL_SESSION** session) {
  *session = session_of(tls);
  *name = identity_bytes;
  *name_size = identity.size();
  return *session != nullptr ? 1 : 0;
}

int find_key(SSL* tls, const unsigned char* name, std::size_t name_size, SSL_SESSION** session) {
  const std::string_view asked{reinterpret_cast<const char*>(name), name_size};
  *session = asked == identity ? session_of(tls) : nullptr;
  return 1;
}

}  // namespace

ChannelKey::ChannelKey(std::string_view secret)
    : key_(derive(without_bom(secret))), context_(SSL_CTX_new(TLS_method())) {
  INVARIANT(context_ != nullptr && SSL_CTX_set_min_proto_version(context_, TLS1_3_VERSION) == 1 &&
            SSL_CTX_set_ciphersuites(context_, cipher) == 1);
  SSL_CTX_set_session_cache_mode(context_, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context_, 0);
  SSL_CTX_set_session_id_context(context_, identity_bytes, identity.size());
  // Who shows a certificate instead of proving the key is refused: no authority is trusted.
  SSL_CTX_set_verify(context_, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_psk_use_session_callback(context_, offer_key);
  SSL_CTX_set_psk_find_session_callback(context_, find_key);
}

ChannelKey::~ChannelKey() {
  SSL_CTX_free(context_);
  OPENSSL_cleanse(key_.data(), key_.size());
}

SecureChannel::SecureChannel(const ChannelKey& key, Side side, std::uint64_t words_for_each_key)
    : tls_(SSL_new(key.context_)),
      from_network_(BIO_new(BIO_s_mem())),
      to_network_(BIO_new(BIO_s_mem())),
      words_for_each_key_(words_for_each_key) {
  INVARIANT(tls_ != nullptr && from_network_ != nullptr && to_network_ != nullptr);
  SSL_set_bio(tls_, from_network_, to_network_);
  SSL_set_app_data(tls_, const_cast<unsigned char*>(key.key_.data()));  // only read
  if (side == Side::dials) {
    SSL_set_connect_state(tls_);
    (void)shake_hands();  // says the first word
  } else {
    SSL_set_accept_state(tls_);
  }
}

SecureChannel::~SecureChannel() { SSL_free(tls_); }

bool SecureChannel::receive(std::string_view bytes, std::string& said) {
  if (end_ != End::not_yet) return false;
  BIO_write(from_network_, bytes.data(), static_cast<int>(bytes.size()));
  if (!is_open_ && !shake_hands()) return false;
  if (!is_open_) return true;
  std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> words;
  std::size_t size = 0;
  // OpenSSL takes its time also to clear no error, and for a read that finds nothing.
  if (ERR_peek_error() != 0) ERR_clear_error();
  while (BIO_ctrl_pending(from_network_) > 0 || SSL_has_pending(tls_) == 1) {
    if (SSL_read_ex(tls_, words.data(), words.size(), &size) != 1)
      return SSL_get_error(tls_, 0) == SSL_ERROR_WANT_READ || fail();
    said.append(words.data(), size);
  }
  return true;
}

bool SecureChannel::shake_hands() {
  ERR_clear_error();
  const int done = SSL_do_handshake(tls_);
  if (done != 1) return SSL_get_error(tls_, done) == SSL_ERROR_WANT_READ || fail();
  // Resumed means: by the key, and by nothing else.
  if (SSL_session_reused(tls_) != 1) {
    end_ = End::other_key;
    return false;
  }
  is_open_ = true;
  return true;
}

bool SecureChannel::fail() {
  if ((SSL_get_shutdown(tls_) & SSL_RECEIVED_SHUTDOWN) != 0 && is_open_) {
    end_ = End::closed;
    return false;
  }
  switch (ERR_GET_REASON(ERR_peek_last_error())) {
    case SSL_R_BINDER_DOES_NOT_VERIFY:
    case SSL_R_NO_SUITABLE_SIGNATURE_ALGORITHM:  // it offers no key, so that we would need a
                                                 // certificate
    case SSL_R_CERTIFICATE_VERIFY_FAILED:
    case SSL_R_SSLV3_ALERT_ILLEGAL_PARAMETER:  // what it says of our key, by its version
    case SSL_R_TLSV1_ALERT_DECRYPT_ERROR:
    case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
      end_ = End::other_key;
      break;
    default:
      end_ = End::garbage;
  }
  return false;
}

void SecureChannel::say(std::string_view words) {
  if (!is_open_ || end_ != End::not_yet || words.empty()) return;
  words_ += 1 + words.size() / SSL3_RT_MAX_PLAIN_LENGTH;
  if (words_ > words_for_each_key_) {
    SSL_key_update(tls_, SSL_KEY_UPDATE_NOT_REQUESTED);
    words_ = 0;
  }
  std::size_t size = 0;
  SSL_write_ex(tls_, words.data(), words.size(), &size);  // into memory, so all of it goes
}

void SecureChannel::take(std::vector<char>& bytes) {
  const std::size_t waiting = BIO_ctrl_pending(to_network_);
  if (waiting == 0) return;
  const std::size_t before = bytes.size();
  bytes.resize(before + waiting);
  BIO_read(to_network_, bytes.data() + before, static_cast<int>(waiting));
}

}  // namespace usher
