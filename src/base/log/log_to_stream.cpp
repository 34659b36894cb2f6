#include "base/log/log_to_stream.h"

#include <memory>

#include <spdlog/sinks/ostream_sink.h>
#include <spdlog/spdlog.h>

namespace zkp::base {

void log_to_stream(std::ostream& stream) {
  auto logger = std::make_shared<spdlog::logger>(
      "simulation", std::make_shared<spdlog::sinks::ostream_sink_st>(stream));
  logger->set_pattern("%v");
  spdlog::set_default_logger(std::move(logger));
}

}  // namespace zkp::base
