// A run as a picture: a lane for everybody who takes part, time downwards, messages as arrows. And
// as a log that ShiViz draws (https://bestchai.bitbucket.io/shiviz).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace usher::explore {

struct Moment {
  std::string lane;  // "Pool #3": what stands before " #" is its kind
  std::string text;
  // An arrow comes from there: a message that was sent in an earlier moment of the story,
  std::optional<std::size_t> cause{};
  // or one goes to there, at once: a thing that is looked at or changed.
  std::string touched{};
  bool is_finding = false;
};
using Story = std::vector<Moment>;

struct Limits {
  std::size_t moments_max = 250;  // the last ones are shown; the picture stays below 200 KB
  std::size_t lanes_max = 12;     // then those of a kind share one, and the rarest share "others"
};

[[nodiscard]] std::string to_svg(Story story, const std::string& title, const Limits& limits = {});
// Each line of text is behind the line with its lane and vector clock. The expression for ShiViz's
// parser stands in docs/lab/explore.md.
[[nodiscard]] std::string to_shiviz(const Story& story);

}  // namespace usher::explore
