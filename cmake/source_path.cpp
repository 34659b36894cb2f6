#include "base/test_source_path.h"

namespace zkp::base {

std::string source_path(const std::string& relative) { return ZKP_SOURCE_DIR "/" + relative; }

}  // namespace zkp::base
