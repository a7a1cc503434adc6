#include "base/phrase.hpp"

#include <array>
#include <cstdint>
#include <span>
#include <utility>

#include "base/bytes.hpp"

namespace usher {
namespace phrases {
namespace {

// A phrase is its ID followed by its arguments. Each of them is a tag, a length and bytes.
constexpr std::uint8_t id_tag = 0, text_tag = 1, phrase_tag = 2;

void append(std::string& bytes, std::uint8_t tag, std::string_view part) {
  bytes = ByteWriter{std::move(bytes)}.u8(tag).text(part).take();
}

std::optional<std::string> filled(std::string_view wording, std::span<const std::string> values) {
  constexpr std::size_t mark_size = 3;
  std::string text;
  for (auto at = wording.find('{'); at != std::string_view::npos; at = wording.find('{')) {
    const std::string_view mark = wording.substr(at, mark_size);
    if (mark.size() != mark_size || mark.back() != '}') return std::nullopt;
    const auto index = static_cast<std::size_t>(mark[1] - '0');
    if (index >= values.size()) return std::nullopt;
    text.append(wording.substr(0, at)).append(values[index]);
    if (text.size() > Phrase::text_bytes_max) return std::nullopt;
    wording.remove_prefix(at + mark_size);
  }
  text.append(wording);
  if (text.size() > Phrase::text_bytes_max) return std::nullopt;
  return text;
}

// NOLINTNEXTLINE(misc-no-recursion): Phrase::depth_max bounds it
std::optional<std::string> text_of(std::string_view bytes, const Phrase::Wordings& wordings,
                                   std::size_t depth) {
  ByteReader in{bytes};
  if (depth > Phrase::depth_max || in.u8() != id_tag) return std::nullopt;
  const auto wording = wordings(in.text());
  std::array<std::string, Phrase::arguments_max> values;
  std::size_t count = 0;
  while (in.ok() && !in.done() && count < values.size()) {
    const std::uint8_t tag = in.u8();
    std::optional<std::string> value;
    if (tag == text_tag) value = in.text();
    if (tag == phrase_tag) value = text_of(in.text(), wordings, depth + 1);
    if (!value) return std::nullopt;
    values[count++] = *std::move(value);
  }
  if (!wording || !in.done()) return std::nullopt;
  return filled(*wording, {values.data(), count});
}

}  // namespace
}  // namespace phrases

Phrase Phrase::from_bytes(std::string_view bytes) {
  Phrase read;
  if (bytes.starts_with(static_cast<char>(phrases::id_tag))) read.bytes_ = bytes;
  return read;
}

std::string_view Phrase::id() const {
  ByteReader in{bytes_};
  in.u8();
  return in.text();
}

std::optional<std::string> Phrase::text(const Wordings& wordings) const {
  return phrases::text_of(bytes_, wordings, 1);
}

std::string Phrase::english() const {
  return text([](std::string_view wording) { return wording; }).value_or("");
}

void Phrase::begin(std::string_view id) { phrases::append(bytes_, phrases::id_tag, id); }
void Phrase::add(std::string_view text) { phrases::append(bytes_, phrases::text_tag, text); }
void Phrase::add(const Phrase& inner) {
  phrases::append(bytes_, phrases::phrase_tag, inner.bytes_);
}

}  // namespace usher
