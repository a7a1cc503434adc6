// The sites on which a seller shows its programme.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/core/form.hpp"

namespace usher::http {

// "Theatre.example/tickets" gives "https://theatre.example". The result is safe in a header.
[[nodiscard]] std::optional<std::string> origin_of_site(std::string_view address);

// {origins}, without repeats
extern const Form<std::vector<std::string>> sites_form;

}  // namespace usher::http
