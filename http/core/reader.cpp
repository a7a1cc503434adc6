#include "http/core/reader.hpp"

#include "http/page/page_parts.hpp"

namespace usher::http {

Language language_of(const Request& request) {
  for (const std::string_view tag : wanted_languages(request))
    if (Language language{tag}; !language.tag().empty()) return language;
  return {};
}

std::string error_text(const Request& request, const Complaint& complaint) {
  const Language language{request.headers.find(language_header).value_or("")};
  return language.error(complaint.code.text, complaint.phrase).value_or(complaint.message);
}

void translate_errors(const Request& request, Response& response) {
  if (!response.errors || !request.headers.find(language_header)) return;
  for (Complaint& complaint : response.errors->complaints)
    complaint.message = error_text(request, complaint);
}

}  // namespace usher::http
