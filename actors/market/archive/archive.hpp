// The chains in a bucket. It encrypts what is written, and authenticates what is read together with
// its name. Calls block and may come from any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/archive/archive_format.hpp"
#include "actors/market/archive/bucket.hpp"

namespace usher::archive {

struct Chain {
  ChainName name;
  Result<Head> head;
  bool has_current_key = false;  // its head is encrypted as a new one would be
  bool is_encrypted = false;
};

struct ObjectFault {
  enum class Cause : std::uint8_t {
    bucket,  // it could not be read, so nothing is known about the object
    key,     // USHER_DATA_KEY does not open it
    damage,
  };
  std::string why;
  Cause cause = Cause::damage;
};
template <class T>
using Read = std::expected<T, ObjectFault>;

class Archive {
 public:
  // The first of `data_keys` encrypts, and all decrypt. With none, objects only get a checksum.
  Archive(std::unique_ptr<Bucket> bucket, std::vector<std::string> data_keys);

  [[nodiscard]] Result<std::vector<Chain>> chains() const;  // oldest first
  // Also reads a head that is not encrypted. Whoever can write to the bucket can forge such a head.
  [[nodiscard]] Result<Head> untrusted_head(const ChainName& chain) const;
  [[nodiscard]] Read<Head> first_head(const ChainName& chain) const;
  // nullopt: it is missing.
  [[nodiscard]] Read<std::optional<Segment>> segment(const ChainName& chain,
                                                     std::uint64_t number) const;

  [[nodiscard]] Result<bool> create(const std::string& name, const std::string& bytes) const;
  [[nodiscard]] Result<void> replace(const std::string& name, const std::string& bytes) const;
  [[nodiscard]] Bucket& bucket() const { return *bucket_; }

 private:
  struct Opened {
    std::string bytes;
    bool has_current_key = false;
  };

  [[nodiscard]] Result<std::string> sealed(const std::string& name, const std::string& bytes) const;
  [[nodiscard]] Read<Opened> opened(const std::string& name, std::string_view object,
                                    bool accepts_plain) const;
  // A head that is missing or cannot be opened is part of the result.
  [[nodiscard]] Result<Chain> read_head(const ChainName& chain, const std::string& name,
                                        bool accepts_plain) const;

  const std::unique_ptr<Bucket> bucket_;
  const std::vector<std::string> data_keys_;
};

}  // namespace usher::archive
