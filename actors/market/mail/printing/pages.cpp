#include "actors/market/mail/printing/pages.hpp"

#include <cctype>
#include <format>
#include <qpdf/Pl_String.hh>
#include <qpdf/QPDF.hh>
#include <qpdf/QPDFWriter.hh>
#include <ranges>
#include <utility>

#include "actors/market/mail/printing/text_drawing.hpp"

namespace usher::pdf {
namespace {

using Handle = QPDFObjectHandle;

Handle information(const std::string& title, std::string_view created_at) {
  constexpr std::size_t digits_to_seconds = 14;
  std::string digits{created_at};
  std::erase_if(digits, [](unsigned char c) { return std::isdigit(c) == 0; });
  return Handle::newDictionary(
      {{"/Title", Handle::newUnicodeString(title)},
       {"/CreationDate", Handle::newString("D:" + digits.substr(0, digits_to_seconds) + 'Z')}});
}

std::string bytes_of(QPDF& file) {
  std::string bytes;
  Pl_String output{"PDF", nullptr, bytes};
  QPDFWriter writer{file};
  writer.setOutputPipeline(&output);
  writer.setMinimumPDFVersion("1.5");
  writer.setStreamDataMode(qpdf_s_preserve);
  writer.setObjectStreamMode(qpdf_o_disable);
  writer.setDeterministicID(true);
  writer.write();
  return bytes;
}

}  // namespace

void Pages::draw(const Drawing& drawing, double x, double y) {
  append(operators_, "q 1 0 0 1 ", x, " ", y, " cm ", drawing.operators, "Q\n");
  for (const auto& resource : drawing.resources) resources_.try_emplace(resource->name, resource);
}

double Pages::draw_text(const std::string& text, Box box, Style style) {
  const TextDrawing& drawing = text_drawing(text, box.width, box.height, style);
  draw(drawing, box.x, box.y);
  return drawing.height;
}

void Pages::fill(Box box, const Colour& colour) {
  const auto [red, green, blue] = colour.rgb;
  append(operators_, std::format("q {:.4f} {:.4f} {:.4f} rg ", red, green, blue), box.x, " ", box.y,
         " ", box.width, " ", box.height, " re f Q\n");
}

void Pages::end_page() {
  std::string content;
  append(content, "1 0 0 -1 0 ", page_height, " cm\n", operators_);
  contents_.emplace_back("", content);
  operators_.clear();
}

std::string Pages::file(const std::string& title, std::string_view created_at) const {
  QPDF file;
  file.emptyPDF();
  Handle fonts = Handle::newDictionary(), x_objects = Handle::newDictionary();
  for (const auto& resource : resources_ | std::views::values)
    (resource->kind == Resource::Kind::font ? fonts : x_objects)
        .replaceKey(resource->name, resource->object.add_to(file));
  const Handle resources =
      file.makeIndirectObject(Handle::newDictionary({{"/Font", fonts}, {"/XObject", x_objects}}));
  Handle tree = file.getRoot().getKey("/Pages");
  std::vector<Handle> pages;
  pages.reserve(contents_.size());
  for (const Object& content : contents_)
    pages.push_back(
        file.makeIndirectObject(Handle::newDictionary({{"/Type", Handle::newName("/Page")},
                                                       {"/Parent", tree},
                                                       {"/Resources", resources},
                                                       {"/Contents", content.add_to(file)}})));
  tree.replaceKey("/Kids", Handle::newArray(pages));
  tree.replaceKey("/Count", Handle::newInteger(std::ssize(pages)));
  tree.replaceKey("/MediaBox", Handle::newArray(Handle::Rectangle{0, 0, page_width, page_height}));
  if (!title.empty())
    file.getTrailer().replaceKey("/Info", file.makeIndirectObject(information(title, created_at)));
  return bytes_of(file);
}

}  // namespace usher::pdf
