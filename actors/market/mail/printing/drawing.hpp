// The parts of a PDF that are made once and put into many files. They stay on their thread.
#pragma once

#include <cmath>
#include <memory>
#include <qpdf/Buffer.hh>
#include <qpdf/QPDFObjectHandle.hh>
#include <string>
#include <string_view>
#include <vector>

namespace usher::pdf {

template <auto Free>
struct Deleter {
  void operator()(auto* object) const { Free(object); }
};
template <class T, auto Free>
using Owned = std::unique_ptr<T, Deleter<Free>>;

[[nodiscard]] inline double rounded(double number) { return std::round(number * 100) / 100; }

// Appends texts and rounded numbers.
void append_one(std::string& out, double number);
inline void append_one(std::string& out, std::string_view text) { out += text; }
void append(std::string& out, const auto&... parts) { (append_one(out, parts), ...); }

// 16 hexadecimal digits.
[[nodiscard]] std::string hash_of(std::string_view content);

// A dictionary or a compressed stream, with the objects that it refers to.
class Object {
 public:
  explicit Object(std::string_view entries);
  Object(std::string_view entries, std::string_view stream);

  enum class Link { single, in_array };
  Object& refer_to(std::string key, Object target, Link link = Link::single);

  // Returns a reference to it.
  [[nodiscard]] QPDFObjectHandle add_to(QPDF& file) const;

 private:
  struct Reference;

  QPDFObjectHandle dictionary_;
  std::shared_ptr<Buffer> stream_;
  std::vector<Reference> references_;
};

struct Object::Reference {
  std::string key;
  Object target;
  Link link;
};

struct Resource {
  enum class Kind { font, x_object };

  // `content` identifies it. The name depends on nothing else, so equal resources are stored once,
  // and a file does not depend on what was printed before it.
  Resource(Kind of_kind, std::string_view content, Object made);

  Kind kind;
  std::string name;  // with its slash
  Object object;
};

// Page operators. The origin is the top left corner of the drawing, and y grows downwards.
struct Drawing {
  std::string operators;
  std::vector<std::shared_ptr<const Resource>> resources = {};
};

}  // namespace usher::pdf
