// Two blocks have five places each. A page adds them up, while somebody moves one from the right
// block to the left: in one turn, so nothing is torn.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::read_skew {
namespace {

struct Block {
  int places = 5;
};

Part count(Stage& stage, Block& left, Block& right) {
  co_await stage.turn("reads the left block", "blocks");
  const Block first = left;
  co_await stage.turn("reads the right block", "blocks");
  const Block second = right;
  const int places = first.places + second.places;
  if (places != 10) stage.fail("the page shows " + std::to_string(places) + " places of 10");
}

Part move(Stage& stage, Block& left, Block& right) {
  for (int i = 0; i < 9; ++i) co_await stage.turn("looks for somebody who moves");
  co_await stage.turn("moves a place from right to left", "blocks");
  ++left.places;
  --right.places;
}

void set(Stage& stage) {
  auto& left = stage.share<Block>();
  auto& right = stage.share<Block>();
  stage.enter("page", count(stage, left, right));
  stage.enter("usher", move(stage, left, right));
}

const RaceRegistration registration{
    {"read_skew", "ten places are ten places, wherever they are", set}};

}  // namespace
}  // namespace usher::explore::workbook::read_skew
