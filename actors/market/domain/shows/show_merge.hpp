// How a date follows its production: a three-way merge of the date, the model that it followed
// last, and the new model. A value that was changed on the date stays.
#pragma once

#include <string>
#include <vector>

#include "actors/market/domain/shows/show.hpp"

namespace usher {

// The show must have an origin.
[[nodiscard]] Show::Edit merged_edit(const Show::State& show, const Show::Model& model);
// The show's own marks if it has another plan than the model.
[[nodiscard]] SeatMarks merged_marks(const Show::State& show, const Show::Model& model);

[[nodiscard]] std::string renamed(const std::string& name,
                                  const std::vector<Show::Rename>& renames);

}  // namespace usher
