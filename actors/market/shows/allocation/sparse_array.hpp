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
    if (!pages_[page]) {
      pages_[page] = std::make_unique<Page>();
      ++page_count_;
    }
    return (*pages_[page])[index % page_size];
  }
  [[nodiscard]] std::size_t bytes() const {
    return page_count_ * sizeof(Page) + pages_.capacity() * sizeof(pages_[0]);
  }

 private:
  using Page = std::array<T, page_size>;
  std::vector<std::unique_ptr<Page>> pages_;
  std::size_t page_count_ = 0;
};

}  // namespace usher
