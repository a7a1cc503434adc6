// Both are read at one moment: if the first is as it was when the second was read, it was so then.
// A snapshot of the store gives the same without a second look.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::read_skew {
namespace {

struct Block {
  int places = 5;
  int version = 0;
};

Part count(Stage& stage, Block& left, Block& right) {
  Block first, second;
  do {
    co_await stage.turn("reads the left block", "blocks");
    first = left;
    co_await stage.turn("reads the right block", "blocks");
    second = right;
    co_await stage.turn("looks whether the left one is still the same", "blocks");
  } while (left.version != first.version);
  const int places = first.places + second.places;
  if (places != 10) stage.fail("the page shows " + std::to_string(places) + " places of 10");
}

Part move(Stage& stage, Block& left, Block& right) {
  for (int i = 0; i < 9; ++i) co_await stage.turn("looks for somebody who moves");
  co_await stage.turn("moves a place from right to left", "blocks");
  left = {left.places + 1, left.version + 1};
  right = {right.places - 1, right.version + 1};
}

void set(Stage& stage) {
  auto& left = stage.share<Block>();
  auto& right = stage.share<Block>();
  stage.enter("page", count(stage, left, right));
  stage.enter("usher", move(stage, left, right));
}

const RaceRegistration registration{
    {"read_skew", "ten places are ten places, wherever they are", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::read_skew
