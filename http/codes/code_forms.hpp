// The bodies that make, edit and use a seller's code.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/domain/codes/voucher.hpp"
#include "http/core/form.hpp"

namespace usher::http {

inline constexpr std::size_t code_length_max = 40;  // characters

// In an edit, the terms and the text to start with are those of `current`.
struct CodeDraft : Voucher::Terms {
  std::string text = {};  // empty: the shop makes one up
  const Voucher::State* current = nullptr;
  std::string zone = {};  // for a form that names none
};
extern const Form<CodeDraft> code_form;

// {code?}, as a buyer has typed it
extern const Form<std::string> typed_code_form;

}  // namespace usher::http
