#include "actors/market/mail/printing/drawing.hpp"

#include <isa-l/igzip_lib.h>

#include <array>
#include <charconv>
#include <cstdint>
#include <format>
#include <qpdf/QPDF.hh>
#include <stdexcept>

#include "base/hex.hpp"

namespace usher::pdf {
namespace {

std::shared_ptr<Buffer> deflated(std::string_view bytes) {
  constexpr std::size_t framing_bytes_max = 64, bytes_per_added_byte = 1'000;
  std::string out(bytes.size() + bytes.size() / bytes_per_added_byte + framing_bytes_max, '\0');
  const auto state = std::make_unique_for_overwrite<isal_zstream>();  // too large for a stack
  isal_zstream& stream = *state;
  isal_deflate_stateless_init(&stream);
  stream.level = 1;
  stream.gzip_flag = IGZIP_ZLIB;
  stream.end_of_stream = 1;
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): the library only reads it
  stream.next_in = reinterpret_cast<std::uint8_t*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<std::uint32_t>(bytes.size());
  stream.next_out = reinterpret_cast<std::uint8_t*>(out.data());
  stream.avail_out = static_cast<std::uint32_t>(out.size());
  if (isal_deflate_stateless(&stream) != COMP_OK) throw std::runtime_error{"cannot compress"};
  auto buffer = std::make_shared<Buffer>(stream.total_out);
  out.copy(reinterpret_cast<char*>(buffer->getBuffer()), stream.total_out);
  return buffer;
}

}  // namespace

void append_one(std::string& out, double number) {
  std::array<char, 32> digits{};
  const auto end =
      std::to_chars(digits.begin(), digits.end(), rounded(number), std::chars_format::fixed);
  out.append(digits.begin(), end.ptr);
}

std::string hash_of(std::string_view content) {
  return to_hex(std::uint64_t{std::hash<std::string_view>{}(content)});
}

Object::Object(std::string_view entries)
    : dictionary_(entries.empty() ? QPDFObjectHandle::newDictionary()
                                  : QPDFObjectHandle::parse(std::format("<<{}>>", entries))) {}

Object::Object(std::string_view entries, std::string_view stream) : Object(entries) {
  stream_ = deflated(stream);
}

Object& Object::refer_to(std::string key, Object target, Link link) {
  references_.push_back({std::move(key), std::move(target), link});
  return *this;
}

// NOLINTNEXTLINE(misc-no-recursion): a font is the deepest, with four levels
QPDFObjectHandle Object::add_to(QPDF& file) const {
  QPDFObjectHandle dictionary = QPDFObjectHandle{dictionary_}.unsafeShallowCopy();
  for (const auto& [key, target, link] : references_) {
    const QPDFObjectHandle added = target.add_to(file);
    dictionary.replaceKey(key, link == Link::single ? added : QPDFObjectHandle::newArray({added}));
  }
  if (!stream_) return file.makeIndirectObject(dictionary);
  QPDFObjectHandle stream = file.newStream();
  stream.replaceDict(dictionary);
  stream.replaceStreamData(stream_, QPDFObjectHandle::newName("/FlateDecode"),
                           QPDFObjectHandle::newNull());
  return stream;
}

Resource::Resource(Kind of_kind, std::string_view content, Object made)
    : kind(of_kind), name("/R" + hash_of(content)), object(std::move(made)) {}

}  // namespace usher::pdf
