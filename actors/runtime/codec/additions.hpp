// The additions of a value: the contents of its AddedFields, at any depth, addressed by position.
// docs/internals/journal_format.md specifies the bytes.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/runtime/codec/members.hpp"

namespace usher {

// The highest version of an added field in T, at any depth. -1 if it has none.
template <class T>
inline constexpr int newest_addition = -1;
template <class... Ts>
constexpr int newest_addition_among(detail::MemberTypes<Ts...>) {
  return std::max({-1, newest_addition<Ts>...});
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
inline constexpr int newest_addition<AddedField<T, Since, Until>> =
    std::max<int>(Since, newest_addition<T>);
template <PlainStruct T>
inline constexpr int newest_addition<T> = newest_addition_among(MemberTypesOf<T>{});
template <class T>
inline constexpr int newest_addition<std::optional<T>> = newest_addition<T>;
template <class T>
inline constexpr int newest_addition<std::vector<T>> = newest_addition<T>;
template <class... Ts>
inline constexpr int newest_addition<std::variant<Ts...>> = std::max({newest_addition<Ts>...});

template <class T>
inline constexpr bool has_added_fields = newest_addition<T> >= 0;

// The version of the newest added field or command that this process has decoded. Its writer knew
// that all nodes read it. This node may hear of the upgrade later, and must not drop the field
// meanwhile.
inline std::atomic<std::uint16_t> newest_decoded_addition{0};

inline void note_decoded(std::uint16_t version) {
  for (auto known = newest_decoded_addition.load(); known < version;)
    newest_decoded_addition.compare_exchange_weak(known, version);
}

inline std::uint16_t writable_version() {
  return std::max(cluster_version.load(), newest_decoded_addition.load());
}

namespace detail {

struct FieldOmitter {
  template <class T>
  void apply(T& value) const {
    if constexpr (newest_addition<T> > 0)
      if (newest_addition<T> > version) omit(value);
  }

  template <class T, std::uint16_t Since, UntilUpgrade Until>
  void omit(AddedField<T, Since, Until>& field) const {
    if (Until == UntilUpgrade::omitted && Since > version) field.reset();
    if (field) apply(*field);
  }
  template <class T>
  void omit(std::optional<T>& value) const {
    if (value) apply(*value);
  }
  template <class... Ts>
  void omit(std::variant<Ts...>& value) const {
    std::visit([this](auto& each) { this->apply(each); }, value);
  }
  template <class T>
  void omit(std::vector<T>& values) const {
    for (T& each : values) apply(each);
  }
  template <PlainStruct T>
  void omit(T& value) const {
    visit_members(value, [this](auto&... each) { (this->apply(each), ...); });
  }

  int version;
};

}  // namespace detail

// Empties each field that is UntilUpgrade::omitted and that some node cannot read yet.
template <class T>
void omit_new_fields(T& value) {
  detail::FieldOmitter{writable_version()}.apply(value);
}

class AdditionsWriter {
 public:
  // Leaves out the fields that are newer than `version`.
  explicit AdditionsWriter(std::uint16_t version) : version_(version) {}

  // Empty if no added field is set.
  template <class T>
  [[nodiscard]] std::string bytes_of(const T& value) const {
    ByteWriter out;
    if constexpr (has_added_fields<T>) write(out, value);
    return out.take();
  }

 private:
  template <class T, std::uint16_t Since, UntilUpgrade Until>
  void write(ByteWriter& out, const AddedField<T, Since, Until>& field) const {
    if (!field || Since > version_) return;
    ByteWriter nested;
    if constexpr (has_added_fields<T>) write(nested, *field);
    put(out.text(nested.view()), *field);
  }
  template <class T>
  void write(ByteWriter& out, const std::optional<T>& value) const {
    if (value) write(out, *value);
  }
  template <class... Ts>
  void write(ByteWriter& out, const std::variant<Ts...>& value) const {
    const auto write_one = [&]<class T>(const T& each) {
      if constexpr (has_added_fields<T>) write(out, each);
    };
    std::visit(write_one, value);
  }
  template <class T>
  void write(ByteWriter& out, const std::vector<T>& values) const {
    for (std::size_t i = 0; i < values.size(); ++i) write_entry(out, i, values[i]);
  }
  template <PlainStruct T>
  void write(ByteWriter& out, const T& value) const {
    std::size_t i = 0;
    visit_members(value, [&](const auto&... each) { (write_entry(out, i++, each), ...); });
  }
  template <class T>
  void write_entry(ByteWriter& out, std::size_t position, const T& value) const {
    if constexpr (has_added_fields<T>) {
      if constexpr (requires { value.has_value(); })
        if (!value.has_value()) return;
      ByteWriter entry;
      write(entry, value);
      if (entry.size() > 0) out.varint(position).text(entry.view());
    }
  }

  std::uint16_t version_;
};

class AdditionsReader {
 public:
  using Error = std::optional<CodecError>;

  // Sets the added fields of a value whose other members have been read.
  template <class T>
  [[nodiscard]] Error apply(std::string_view bytes, T& value) {
    if (bytes.empty()) return CodecError::malformed;
    if constexpr (has_added_fields<T>) return read(bytes, value);
    return CodecError::unknown_schema;
  }
  [[nodiscard]] std::uint16_t newest_version() const { return newest_version_; }

 private:
  template <class T, std::uint16_t Since, UntilUpgrade Until>
  Error read(std::string_view bytes, AddedField<T, Since, Until>& field) {
    newest_version_ = std::max(newest_version_, Since);
    ByteReader in{bytes};
    const std::string_view nested = in.text();
    get(in, field.emplace(T{}));
    if (!in.done()) return CodecError::malformed;
    return nested.empty() ? Error{} : apply(nested, *field);
  }
  template <class T>
  Error read(std::string_view bytes, std::optional<T>& value) {
    return value ? apply(bytes, *value) : CodecError::malformed;
  }
  template <class... Ts>
  Error read(std::string_view bytes, std::variant<Ts...>& value) {
    return std::visit([&](auto& each) { return apply(bytes, each); }, value);
  }
  template <class T>
  Error read(std::string_view bytes, std::vector<T>& values) {
    return read_entries(bytes, [&](std::uint64_t position, std::string_view entry) {
      return position < values.size() ? apply(entry, values[position]) : CodecError::malformed;
    });
  }
  template <PlainStruct T>
  Error read(std::string_view bytes, T& value) {
    return read_entries(bytes, [&](std::uint64_t position, std::string_view entry) {
      Error error = CodecError::unknown_schema;
      visit_members(value, [&](auto&... each) {
        static_cast<void>(((position-- == 0 && (error = apply(entry, each), true)) || ...));
      });
      return error;
    });
  }
  static Error read_entries(std::string_view bytes, const auto& read_entry) {
    std::uint64_t position_min = 0;
    for (ByteReader in{bytes}; !in.done();) {
      const std::uint64_t position = in.varint();
      const std::string_view entry = in.text();
      if (!in.ok() || position < position_min) return CodecError::malformed;
      if (const Error error = read_entry(position, entry)) return error;
      position_min = position + 1;
    }
    return std::nullopt;
  }

  std::uint16_t newest_version_ = 0;
};

}  // namespace usher
