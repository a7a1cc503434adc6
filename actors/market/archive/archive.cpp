#include "actors/market/archive/archive.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "actors/market/core/sealing.hpp"

namespace usher::archive {
namespace {

// Of equal length.
constexpr std::string_view encrypted_mark = "usher archive 1 E\n";
constexpr std::string_view plain_mark = "usher archive 1 P\n";
constexpr std::size_t key_id_bytes = 4, checksum_bytes = 32;

// It tells a wrong data key from a damaged object.
std::string key_id_of(const std::string& data_key) {
  return hmac_of(data_key, "usher: archive key id").substr(0, key_id_bytes);
}

// Each object has a key of its own, so it cannot be passed off as another.
std::string object_key(const std::string& data_key, const std::string& name) {
  return hmac_of(data_key, "usher: archive object " + name);
}

// Some buckets go on listing the folder of a deleted chain.
Result<bool> is_empty(Bucket& bucket, const ChainName& chain) {
  for (const std::string& name : {chain.head(), chain.segment(0), chain.segment(1)}) {
    const auto object = bucket.get(name);
    if (!object) return std::unexpected{object.error()};
    if (object->has_value()) return false;
  }
  return true;
}

Result<Head> head_of(Chain chain) { return std::move(chain.head); }

}  // namespace

Archive::Archive(std::unique_ptr<Bucket> bucket, std::vector<std::string> data_keys)
    : bucket_(std::move(bucket)), data_keys_(std::move(data_keys)) {}

Result<std::string> Archive::sealed(const std::string& name, const std::string& bytes) const {
  if (data_keys_.empty()) return std::string{plain_mark} + hmac_of(name, bytes) + bytes;
  const std::string body = seal(object_key(data_keys_.front(), name), bytes);
  if (body.empty()) return std::unexpected{"cannot encrypt " + name};
  return std::string{encrypted_mark} + key_id_of(data_keys_.front()) + body;
}

Read<Archive::Opened> Archive::opened(const std::string& name, std::string_view object,
                                      bool accepts_plain) const {
  const std::unexpected damaged{ObjectFault{name + " is truncated or altered"}};
  const bool is_plain = object.starts_with(plain_mark);
  if (!is_plain && !object.starts_with(encrypted_mark)) return damaged;
  object.remove_prefix(plain_mark.size());
  if (object.size() < (is_plain ? checksum_bytes : key_id_bytes)) return damaged;
  if (is_plain) {
    if (!data_keys_.empty() && !accepts_plain)
      return std::unexpected{
          ObjectFault{name + " is not encrypted, so it may be forged. If the shop had no " +
                      "USHER_DATA_KEY then, run this without one"}};
    const std::string_view bytes = object.substr(checksum_bytes);
    if (!object.starts_with(hmac_of(name, bytes))) return damaged;
    return Opened{std::string{bytes}, data_keys_.empty()};
  }
  const auto key = std::find_if(data_keys_.begin(), data_keys_.end(), [&](const std::string& each) {
    return object.starts_with(key_id_of(each));
  });
  if (key == data_keys_.end())
    return std::unexpected{ObjectFault{
        name + (data_keys_.empty() ? " is encrypted, and USHER_DATA_KEY is not set"
                                   : " is encrypted under a key that USHER_DATA_KEY lacks"),
        ObjectFault::Cause::key}};
  auto bytes = unseal(object_key(*key, name), object.substr(key_id_bytes));
  if (!bytes) return damaged;
  return Opened{*std::move(bytes), key == data_keys_.begin()};
}

Result<Chain> Archive::read_head(const ChainName& chain, const std::string& name,
                                 bool accepts_plain) const {
  const auto object = bucket_->get(name);
  if (!object) return std::unexpected{object.error()};
  const std::optional<std::string>& stored = *object;
  if (!stored) return Chain{chain, std::unexpected{name + " is missing"}};
  const auto read = opened(name, *stored, accepts_plain);
  const bool is_encrypted = stored->starts_with(encrypted_mark);
  if (!read) return Chain{chain, std::unexpected{read.error().why}, false, is_encrypted};
  auto head = parse_head(read->bytes);
  if (!head) return Chain{chain, std::unexpected{name + " is malformed"}};
  return Chain{chain, *std::move(head), read->has_current_key, is_encrypted};
}

Result<std::vector<Chain>> Archive::chains() const {
  auto folders = bucket_->folders();
  if (!folders) return std::unexpected{folders.error()};
  std::sort(folders->begin(), folders->end());
  std::vector<Chain> all;
  for (const std::string& folder : *folders) {
    const auto name = ChainName::parse(folder);
    if (!name) continue;
    auto chain = read_head(*name, name->head(), /*accepts_plain=*/false);
    if (!chain) return std::unexpected{chain.error()};
    const auto is_left_over = chain->head ? false : is_empty(*bucket_, *name);
    if (!is_left_over) return std::unexpected{is_left_over.error()};
    if (!*is_left_over) all.push_back(*std::move(chain));
  }
  return all;
}

Result<Head> Archive::untrusted_head(const ChainName& chain) const {
  return read_head(chain, chain.head(), /*accepts_plain=*/true).and_then(head_of);
}

Read<Head> Archive::first_head(const ChainName& chain) const {
  const auto first = read_head(chain, chain.segment(0), /*accepts_plain=*/false);
  if (!first) return std::unexpected{ObjectFault{first.error(), ObjectFault::Cause::bucket}};
  return first->head.transform_error([](const std::string& why) { return ObjectFault{why}; });
}

Read<std::optional<Segment>> Archive::segment(const ChainName& chain, std::uint64_t number) const {
  const std::string name = chain.segment(number);
  const auto object = bucket_->get(name);
  if (!object) return std::unexpected{ObjectFault{object.error(), ObjectFault::Cause::bucket}};
  const std::optional<std::string>& stored = *object;
  if (!stored) return std::nullopt;
  const auto read = opened(name, *stored, /*accepts_plain=*/false);
  if (!read) return std::unexpected{read.error()};
  auto parsed = parse_segment(read->bytes);
  if (!parsed) return std::unexpected{ObjectFault{name + " is malformed"}};
  return parsed;
}

Result<bool> Archive::create(const std::string& name, const std::string& bytes) const {
  return sealed(name, bytes).and_then([&](const std::string& object) {
    return bucket_->create(name, object);
  });
}

Result<void> Archive::replace(const std::string& name, const std::string& bytes) const {
  return sealed(name, bytes).and_then([&](const std::string& object) {
    return bucket_->replace(name, object);
  });
}

}  // namespace usher::archive
