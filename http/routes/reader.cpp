#include "http/routes/reader.hpp"

#include "http/views/page_parts.hpp"

namespace usher::http {

Language language_of(const Request& request) {
  for (const std::string_view tag : wanted_languages(request))
    if (Language language{tag}; !language.tag().empty()) return language;
  return {};
}

void translate_errors(const Request& request, Response& response) {
  if (!response.errors) return;
  const Language language{request.headers.find(language_header).value_or("")};
  for (Complaint& complaint : response.errors->complaints)
    complaint.message = language.error(complaint.code.text, complaint.message);
}

}  // namespace usher::http
