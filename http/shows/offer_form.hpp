// The parts of a show's form that are about categories, extras, questions and paying later.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "http/core/form.hpp"

namespace usher::http {

inline constexpr std::size_t question_id_bytes_max = 40;

// A show while its form is read.
struct ShowDraft : Show::Details {
  // They differ in which times move with the start.
  enum class Kind { show, date, copy, production };

  Kind kind = Kind::show;
  TimeMs now = 0;
  std::string default_zone;
  Show::Details before;
  std::vector<Show::Category> offer;  // the categories, and then the extras
  std::vector<Show::Rename> renames = {};
  bool has_valid_zone = false;

  // Whether a time of the sale moves with the start. The dates of a production open together.
  [[nodiscard]] bool follows(const std::optional<TimeMs>& time) const {
    return kind == Kind::copy || (kind == Kind::show && time > now);
  }
};

extern const Form<ShowDraft> offer_form;

}  // namespace usher::http
