// Bytes as they are written: big-endian integers, varints, length-prefixed texts.
// A reader never reads behind its input: the first value that does not fit makes it malformed, and
// from then on every read gives zero or an empty text. So a decoder reads everything and asks once.
#pragma once

#include <endian.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>

namespace usher {

inline constexpr std::size_t varint_bytes_max = 10;  // 64 bits, seven at a time

// The number in so many bytes, eight at most, which must be there.
template <std::size_t Size>
[[nodiscard]] inline std::uint64_t big_endian_at(const char* bytes) {
  std::uint64_t word = 0;
  std::memcpy(&word, bytes, Size);
  return be64toh(word) >> (8 * (sizeof word - Size));
}

// Most values are short. They are collected inside the writer, so that take() allocates once.
class ByteWriter {
 public:
  ByteWriter() {}  // not defaulted, or ByteWriter{} would fill the buffer with zeros
  // Continues behind the bytes of `start`.
  explicit ByteWriter(std::string start) : bytes_(std::move(start)) {}

  ByteWriter& reserve(std::size_t size) {
    if (size > buffer_.size()) bytes_.reserve(size);
    return *this;
  }
  [[gnu::always_inline]] ByteWriter& u8(std::uint8_t value) {
    if (buffered_ == buffer_bytes) flush();
    buffer_[buffered_++] = static_cast<char>(value);
    return *this;
  }
  ByteWriter& u16(std::uint16_t value) { return big_endian<2>(value); }
  ByteWriter& u32(std::uint32_t value) { return big_endian<4>(value); }
  ByteWriter& u64(std::uint64_t value) { return big_endian<8>(value); }
  ByteWriter& i64(std::int64_t value) { return u64(static_cast<std::uint64_t>(value)); }
  ByteWriter& boolean(bool value) { return u8(value ? 1 : 0); }
  // A signed number whose bytes sort as the numbers do (for keys): the sign bit is flipped.
  ByteWriter& sorted_i64(std::int64_t value) {
    return u64(static_cast<std::uint64_t>(value) ^ (std::uint64_t{1} << 63));
  }
  // Seven bits a byte, the lowest first; the top bit says that more follow.
  ByteWriter& varint(std::uint64_t value) {
    if (buffered_ > buffer_bytes - varint_bytes_max) flush();
    char* next = buffer_.data() + buffered_;
    for (; value >= 0x80; value >>= 7) *next++ = static_cast<char>(value | 0x80);
    *next++ = static_cast<char>(value);
    buffered_ = static_cast<std::size_t>(next - buffer_.data());
    return *this;
  }
  ByteWriter& raw(std::string_view bytes) {
    if (bytes.size() > buffer_.size() - buffered_) return append_unbuffered(bytes);
    char* const to = buffer_.data() + std::exchange(buffered_, buffered_ + bytes.size());
    bytes.copy(to, bytes.size());
    return *this;
  }
  // A varint with the length, then the bytes.
  [[gnu::noinline, gnu::flatten]] ByteWriter& text(std::string_view value) {
    return varint(value.size()).raw(value);
  }

  ByteWriter& clear() {
    bytes_.clear();
    buffered_ = 0;
    return *this;
  }

  [[nodiscard]] std::size_t size() const { return bytes_.size() + buffered_; }
  // Valid until the next write.
  [[nodiscard]] std::string_view view() const {
    if (bytes_.empty()) return {buffer_.data(), buffered_};
    flush();
    return bytes_;
  }
  [[nodiscard]] std::string take() {
    if (bytes_.empty()) return {buffer_.data(), std::exchange(buffered_, 0)};
    flush();
    return std::exchange(bytes_, {});
  }

  static constexpr std::size_t buffer_bytes = 512;

 private:
  template <std::size_t Size>
  ByteWriter& big_endian(std::uint64_t value) {
    if (buffered_ > buffer_bytes - Size) flush();
    const std::uint64_t word = htobe64(value << (8 * (sizeof value - Size)));
    std::memcpy(buffer_.data() + std::exchange(buffered_, buffered_ + Size), &word, Size);
    return *this;
  }
  [[gnu::noinline]] void flush() const {
    bytes_.append(buffer_.data(), std::exchange(buffered_, 0));
  }
  [[gnu::noinline]] ByteWriter& append_unbuffered(std::string_view bytes) {
    flush();
    bytes_.append(bytes);
    return *this;
  }

  // The value is `bytes_`, followed by the first `buffered_` bytes of the buffer.
  mutable std::string bytes_;
  mutable std::size_t buffered_ = 0;
  std::array<char, buffer_bytes> buffer_;
};

class ByteReader {
 public:
  explicit ByteReader(std::string_view bytes) : rest_(bytes) {}

  std::uint8_t u8() { return static_cast<std::uint8_t>(big_endian<1>()); }
  std::uint16_t u16() { return static_cast<std::uint16_t>(big_endian<2>()); }
  std::uint32_t u32() { return static_cast<std::uint32_t>(big_endian<4>()); }
  std::uint64_t u64() { return big_endian<8>(); }
  std::int64_t i64() { return static_cast<std::int64_t>(u64()); }
  std::int64_t sorted_i64() {
    const std::uint64_t value = u64();
    return ok() ? static_cast<std::int64_t>(value ^ (std::uint64_t{1} << 63)) : 0;
  }
  // Anything but 0 and 1 is malformed: a value has one form only.
  bool boolean() {
    const std::uint8_t value = u8();
    if (value > 1) fail();
    return value == 1;
  }
  // More than 64 bits, or longer than needed (a value has one form only), is malformed.
  std::uint64_t varint() {
    if (rest_.empty() || static_cast<std::uint8_t>(rest_.front()) >= 0x80) return long_varint();
    const auto value = static_cast<std::uint8_t>(rest_.front());
    rest_.remove_prefix(1);
    return value;
  }
  // Points into the input. Asking for more than there is, is malformed.
  std::string_view raw(std::size_t size) {
    if (size > rest_.size()) {
      fail();
      return {};
    }
    const std::string_view bytes{rest_.data(), size};
    rest_.remove_prefix(size);
    return bytes;
  }
  // The inverse of ByteWriter::text; longer than `size_max` is malformed.
  std::string_view text(std::size_t size_max = std::string_view::npos) {
    const std::uint64_t size = varint();
    if (size > size_max || size > rest_.size()) {
      fail();
      return {};
    }
    return raw(static_cast<std::size_t>(size));
  }

  [[nodiscard]] bool ok() const { return !malformed_; }
  // Everything was well-formed and nothing is left over.
  [[nodiscard]] bool done() const { return !malformed_ && rest_.empty(); }
  [[nodiscard]] std::string_view rest() const { return rest_; }
  // For what the reader can't know, such as a number outside an enum.
  void fail() {
    malformed_ = true;
    rest_ = {};
  }

 private:
  [[gnu::noinline]] std::uint64_t long_varint() {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < varint_bytes_max && i < rest_.size(); ++i) {
      const auto byte = static_cast<std::uint8_t>(rest_[i]);
      if (i == varint_bytes_max - 1 && byte > 1) break;
      value |= static_cast<std::uint64_t>(byte & 0x7f) << (7 * i);
      if (byte & 0x80) continue;
      if (byte == 0 && i > 0) break;
      rest_.remove_prefix(i + 1);
      return value;
    }
    fail();
    return 0;
  }
  template <std::size_t Size>
  std::uint64_t big_endian() {
    const std::string_view bytes = raw(Size);
    return bytes.empty() ? 0 : big_endian_at<Size>(bytes.data());
  }

  std::string_view rest_;
  bool malformed_ = false;
};

}  // namespace usher
