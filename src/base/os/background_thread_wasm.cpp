// WebAssembly has no low-priority threads, so this implementation drops all jobs. The JavaScript
// host does such work when it is idle: see zkp_wasm_translate().
#include "base/os/background_thread.h"

namespace zkp::base {

struct BackgroundThread::State {};

BackgroundThread::BackgroundThread() = default;
BackgroundThread::~BackgroundThread() = default;

void BackgroundThread::add(Job /*job*/) {}

}  // namespace zkp::base
