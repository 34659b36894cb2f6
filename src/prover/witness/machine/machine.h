#pragma once

#include <chrono>
#include <cstring>
#include <functional>
#include <initializer_list>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>

#include "base/os/pages.h"
#include "base/result.h"
#include "prover/witness/machine/element.h"
#include "prover/witness/machine/image.h"
#include "prover/witness/machine/observer.h"

namespace zkp::prover::witness {

struct MachineOptions {
  std::chrono::milliseconds time;
  std::stop_token stop = {};
  // It is called with each line that the circuit logs with log(). Lines may contain private inputs.
  std::function<void(std::string_view line)> log = {};
};

// Runs a program's functions. Each machine has its own memory, which begins as in the .wasm.
//
// Programs are not trusted: every access to memory is checked, and time, memory and the depth of
// calls are limited.
class Machine {
 public:
  // REQUIRES: `image` and `options` outlive the machine.
  static base::Result<Machine> start(const Image& image, const MachineOptions& options);

  // Runs a function to its end, and returns its result, or 0 if it has none.
  //   invalid_argument, failed_precondition, too_large: the program refused its inputs, or an
  //     assertion of the circuit failed: see failure.h
  //   deadline_exceeded, cancelled   because of the options
  //   too_large                      the calls are nested too deeply
  //   internal                       the program trapped
  // REQUIRES: the function has this number of parameters.
  base::Result<std::uint32_t> call(std::uint32_t function,
                                   std::initializer_list<std::uint32_t> arguments);

  // Shows all later calls to the observer. REQUIRES: it outlives the machine.
  void set_observer(Observer& observer);

  [[nodiscard]] base::ByteView memory() const {
    return {memory_.data(), static_cast<std::size_t>(memory_bytes_)};
  }
  // These read and write the program's memory. T is Limbs or Element.
  template <class T>
  base::Result<T> read(std::uint32_t address) const {
    ZKP_CHECK(check_access(address, sizeof(T)));
    return base::load_le<T>(memory_.data() + address);
  }
  template <class T>
  base::Status write(std::uint32_t address, const T& value) {
    ZKP_CHECK(check_access(address, sizeof(T)));
    std::memcpy(memory_.data() + address, &value, sizeof(T));
    return {};
  }

 private:
  Machine(const Image& image, const MachineOptions& options, base::Pages memory,
          base::Pages registers);

  // The interpreter is compiled twice, so that an ordinary calculation does not look for an observer.
  template <bool kIsObserved>
  base::Result<std::uint64_t> run(std::uint32_t function, std::uint64_t* registers);
  base::Status check_limits() const;
  base::Status check_access(std::uint32_t address, std::size_t size) const;
  base::Status import(Import import, const std::array<std::uint32_t, 3>& arguments,
                      std::uint64_t* registers);
  base::Result<std::string> read_message(std::uint64_t* registers);
  void add_to_log(std::string_view text);
  void add_to_log(const Uint256& number);

  const Image* image_;
  const MachineOptions* options_;
  std::chrono::steady_clock::time_point deadline_;
  base::Pages memory_;
  base::Pages registers_;
  std::uint64_t memory_bytes_;
  std::vector<std::string> messages_;  // The program printed these before it failed.
  std::string line_;                   // It has logged this much of the current line.
  FailedChecks failed_checks_;
  bool in_import_ = false;
  Observer* observer_ = nullptr;
  base::Result<std::uint64_t> (Machine::*run_)(std::uint32_t, std::uint64_t*);
};

}  // namespace zkp::prover::witness
