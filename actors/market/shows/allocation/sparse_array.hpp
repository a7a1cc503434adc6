// An array that allocates a page of elements only when one of them is written.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <vector>

namespace usher {

template <class T>
class SparseArray {
 public:
  static constexpr std::size_t page_size = 128;

  // T{} if it was never written.
  [[nodiscard]] T get(std::size_t index) const {
    const std::size_t page = index / page_size;
    return page < pages_.size() && pages_[page] ? (*pages_[page])[index % page_size] : T{};
  }
  // The reference stays valid as long as the array.
  [[nodiscard]] T& edit(std::size_t index) {
    const std::size_t page = index / page_size;
    if (page >= pages_.size()) pages_.resize(page + 1);
    if (!pages_[page]) pages_[page] = std::make_unique<Page>();
    return (*pages_[page])[index % page_size];
  }

 private:
  using Page = std::array<T, page_size>;
  std::vector<std::unique_ptr<Page>> pages_;
};

}  // namespace usher
