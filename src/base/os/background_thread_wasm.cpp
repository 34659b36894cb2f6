// WebAssembly has no thread of a low priority, so jobs are left undone. The host does such work when it
// is idle: see zkp_wasm_translate().
#include "base/os/background_thread.h"

namespace zkp::base {

struct BackgroundThread::State {};

BackgroundThread::BackgroundThread() = default;
BackgroundThread::~BackgroundThread() = default;

void BackgroundThread::add(Job /*job*/) {}

}  // namespace zkp::base
