// write_api_page FILE: renders the API's description, and writes the page and the operations'
// inputs as C++. Parsing the YAML takes a fifth of a second, which is too long for a thread that
// serves requests.
#include <fstream>
#include <iostream>

#include "http/docs/api_page.hpp"
#include "http/docs/openapi_yaml.hpp"

int main(int argc, char** argv) {
  if (argc != 2) {
    std::cerr << "usage: write_api_page FILE\n";
    return 2;
  }
  const auto page = usher::http::api_page(usher::http::openapi_yaml);
  std::ofstream out{argv[1]};
  out << "#include \"http/docs/openapi_yaml.hpp\"\n"
      << "const std::string_view usher::http::api_page_html = R\"page(" << page.html << ")page\";\n"
      << "const std::string_view usher::http::api_page_policy = R\"page("
      << page.content_security_policy << ")page\";\n"
      << "const std::string_view usher::http::api_inputs_json = R\"json("
      << usher::http::described_inputs(usher::http::openapi_yaml) << ")json\";\n";
  if (out.flush()) return 0;
  std::cerr << "cannot write " << argv[1] << "\n";
  return 1;
}
