// One end of a connection between two nodes, without its socket: TLS 1.3 in which both sides prove
// that they have the same key, so that nobody has to make certificates (docs/decisions/0022). Bytes
// of the network go in and out; what nodes say to each other comes out and goes in.
//
// One thread at a time for a channel; any number of channels share a key.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct ssl_st;
struct ssl_ctx_st;
struct bio_st;

namespace usher {

// Made of what all nodes share (JWT_KEY), and of no use for anything else that is made of it.
class ChannelKey {
 public:
  explicit ChannelKey(std::string_view secret);
  ~ChannelKey();
  ChannelKey(const ChannelKey&) = delete;
  ChannelKey& operator=(const ChannelKey&) = delete;

 private:
  friend class SecureChannel;
  std::array<unsigned char, 32> key_{};
  ssl_ctx_st* context_;
};

class SecureChannel {
 public:
  enum class Side : std::uint8_t { dials, answers };
  enum class End : std::uint8_t {
    not_yet,
    closed,     // by the other side, in order
    other_key,  // it has another key, or none
    garbage,    // what came is none of this protocol, or was changed on the way
  };

  // One key of a connection is good for 24 million records (RFC 8446, 5.5), which a busy link sends
  // in a day: so it goes on with a new one, long before.
  static constexpr std::uint64_t words_per_key = 4'000'000;

  // The key must outlive it.
  SecureChannel(const ChannelKey& key, Side side, std::uint64_t words_for_each_key = words_per_key);
  ~SecureChannel();
  SecureChannel(const SecureChannel&) = delete;
  SecureChannel& operator=(const SecureChannel&) = delete;

  // What came from the network; what the other side says in it is put behind `said`. False: nothing
  // comes any more, and end() knows why. There may be something to take() in both cases.
  [[nodiscard]] bool receive(std::string_view bytes, std::string& said);
  // Both sides have proven the key; before that nothing can be said.
  [[nodiscard]] bool is_open() const { return is_open_; }
  void say(std::string_view words);
  // Moves what is for the network behind `bytes`.
  void take(std::vector<char>& bytes);
  [[nodiscard]] End end() const { return end_; }

 private:
  [[nodiscard]] bool shake_hands();
  [[nodiscard]] bool fail();

  ssl_st* tls_;
  bio_st* from_network_;  // both belong to tls_
  bio_st* to_network_;
  const std::uint64_t words_for_each_key_;
  std::uint64_t words_ = 0;  // records under this key, at least
  bool is_open_ = false;
  End end_ = End::not_yet;
};

// For the operator of a node that has another one.
inline constexpr const char* words_for_other_key =
    "does not have the same key: JWT_KEY must be identical on all nodes, including any line ending "
    "in its file";

}  // namespace usher
