// The operators new and delete for Linux and Windows. Only our own library uses them. Except with
// glibc, which does so itself, they keep freed blocks for the next proof.
#include <algorithm>
#include <cstdlib>
#include <malloc.h>
#include <new>
#include <unistd.h>

#include "base/os/block_cache.h"

namespace {

using std::align_val_t;
using std::nothrow_t;
using std::size_t;
using zkp::base::BlockCache;

constexpr align_val_t kUsual{__STDCPP_DEFAULT_NEW_ALIGNMENT__};
constexpr align_val_t kOfKeptBlocks{64};

#if defined(_WIN32)
void* from_system(size_t size, align_val_t alignment) {
  return _aligned_malloc(size, static_cast<size_t>(alignment));
}
void to_system(void* block) { _aligned_free(block); }
bool uses_cache(size_t size) { return BlockCache::accepts(size); }
#else
void* from_system(size_t size, align_val_t alignment) {
  return alignment <= kUsual ? malloc(size) : memalign(static_cast<size_t>(alignment), size);
}
void to_system(void* block) { free(block); }
bool uses_cache(size_t size) {
  static const bool is_glibc = confstr(_CS_GNU_LIBC_VERSION, nullptr, 0) != 0;
  return !is_glibc && BlockCache::accepts(size);
}
#endif

constinit BlockCache cache(to_system);

void* allocate_or_null(size_t size, align_val_t alignment) noexcept {
  if (!uses_cache(size)) return from_system(std::max<size_t>(size, 1), alignment);
  void* const kept = alignment <= kOfKeptBlocks ? cache.take(size) : nullptr;
  return kept ? kept : from_system(BlockCache::padded(size), std::max(alignment, kOfKeptBlocks));
}

void* allocate(size_t size, align_val_t alignment) {
  void* const block = allocate_or_null(size, alignment);
  if (block == nullptr) throw std::bad_alloc();
  return block;
}

void deallocate(void* block, size_t size) noexcept {
  if (block != nullptr && uses_cache(size)) return cache.keep(block, size);
  to_system(block);
}

}  // namespace

// Defines all forms for single objects, or for arrays. Only a block whose size is told can be kept.
#define DEFINE_OPERATORS(NEW, DELETE)                                                          \
  void* NEW(size_t size) { return allocate(size, kUsual); }                                    \
  void* NEW(size_t size, align_val_t alignment) { return allocate(size, alignment); }          \
  void* NEW(size_t size, const nothrow_t&) noexcept { return allocate_or_null(size, kUsual); } \
  void* NEW(size_t size, align_val_t alignment, const nothrow_t&) noexcept {                   \
    return allocate_or_null(size, alignment);                                                  \
  }                                                                                            \
  void DELETE(void* block) noexcept { to_system(block); }                                      \
  void DELETE(void* block, align_val_t) noexcept { to_system(block); }                         \
  void DELETE(void* block, const nothrow_t&) noexcept { to_system(block); }                    \
  void DELETE(void* block, align_val_t, const nothrow_t&) noexcept { to_system(block); }       \
  void DELETE(void* block, size_t size) noexcept { deallocate(block, size); }                  \
  void DELETE(void* block, size_t size, align_val_t) noexcept { deallocate(block, size); }

DEFINE_OPERATORS(operator new, operator delete)
DEFINE_OPERATORS(operator new[], operator delete[])
