#pragma once

#include <cstddef>
#include <vector>

namespace zkp::cluster::store {

// Cuts a list that was read with a limit of `limit` + 1 down to one page. Returns whether there is
// another page.
template <class Item>
bool end_page(std::vector<Item>& items, std::size_t limit) {
  if (items.size() <= limit) return false;
  items.erase(items.begin() + static_cast<std::ptrdiff_t>(limit), items.end());
  return true;
}

}  // namespace zkp::cluster::store
