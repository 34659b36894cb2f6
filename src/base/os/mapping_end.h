#pragma once

#include <cstddef>
#include <cstdint>
#include <unistd.h>

#if defined(__has_feature)
#if __has_feature(address_sanitizer)
#define ZKP_ADDRESS_SANITIZER
#include <sanitizer/asan_interface.h>
#endif
#endif

// A mapping consists of full pages, so AddressSanitizer would miss an access just past the end of a
// file or an array. These functions let it detect that. In other builds, they do nothing.
namespace zkp::base {

#if defined(ZKP_ADDRESS_SANITIZER)
inline std::size_t rest_of_page(std::size_t size_bytes) {
  const auto page = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
  return (page - size_bytes % page) % page;
}

// Makes each access to the rest of the mapping's last page an error.
inline void guard_mapping_end(const std::uint8_t* start, std::size_t size_bytes) {
  __asan_poison_memory_region(start + size_bytes, rest_of_page(size_bytes));
}

// Call this before munmap(), because a later mapping can have the same address.
inline void unguard_mapping_end(const std::uint8_t* start, std::size_t size_bytes) {
  __asan_unpoison_memory_region(start + size_bytes, rest_of_page(size_bytes));
}
#else
inline void guard_mapping_end(const std::uint8_t*, std::size_t) {}
inline void unguard_mapping_end(const std::uint8_t*, std::size_t) {}
#endif

}  // namespace zkp::base
