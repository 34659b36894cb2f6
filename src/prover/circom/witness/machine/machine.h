#pragma once

#include <chrono>
#include <cstring>
#include <functional>
#include <initializer_list>
#include <stop_token>
#include <string>
#include <string_view>

#include "base/os/pages.h"
#include "base/result.h"
#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/machine/image.h"
#include "prover/circom/witness/machine/log_lines.h"
#include "prover/circom/witness/machine/observer.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

struct MachineOptions {
  std::chrono::milliseconds time;  // The time limit for all calls together, counted from start().
  std::stop_token stop = {};
  // The callback for each line that the circuit logs with log(). Lines may contain private inputs.
  std::function<void(std::string_view line)> log = {};
};

// The interpreter that runs a witness program's functions. Each machine has its own memory, which
// is initialized from the .wasm. Programs are not trusted: every memory access is checked, and
// time, memory and the depth of calls are limited. Unless it is observed, a machine leaves most
// instructions to shortcuts.h.
class Machine {
 public:
  // REQUIRES: `image` and `options` outlive the machine.
  static base::Result<Machine> start(const Image& image, const MachineOptions& options);

  // Runs a function to its end, and returns its result, or 0 if it has none. The errors are:
  //   invalid_argument, failed_precondition  an input or an assertion is wrong (failure.h)
  //   deadline_exceeded, cancelled           the options' timeout or stop token ended the run
  //   too_large                              the program ran out of memory or stack
  //   internal                               the program trapped
  // REQUIRES: the function has as many parameters as there are arguments.
  base::Result<std::uint32_t> call(std::uint32_t function,
                                   std::initializer_list<std::uint32_t> arguments);

  // Calls the function that prepares a text for the log, and returns that text.
  base::Result<std::string> text_of(std::uint32_t function, std::uint32_t argument);

  // Fails like call() if the time is over or a stop is requested.
  base::Status check_limits() const;

  // Reports all later execution to the observer. REQUIRES: the observer outlives the machine.
  void set_observer(Observer& observer);

  [[nodiscard]] base::ByteView memory() const {
    return {memory_.data(), static_cast<std::size_t>(memory_bytes_)};
  }
  // These read and write the program's memory. T is Uint256 or Element.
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
  // Where a function continues after a call. `next` is null if run() was the caller.
  struct Caller {
    const Instruction* next;
    std::uint64_t* registers;
  };

  Machine(const Image& image, const MachineOptions& options, base::Pages memory,
          base::Pages registers);

  // The loop is compiled twice, so that an ordinary calculation does not check for an observer.
  template <bool kIsObserved>
  base::Result<std::uint64_t> run(std::uint32_t function, std::uint64_t* registers);
  base::Status check_access(std::uint32_t address, std::size_t size) const;
  base::Status import(Import import, const std::array<std::uint32_t, 3>& arguments,
                      std::uint64_t* registers);
  base::Result<std::string> read_message(std::uint64_t* registers);
  void add_to_log(const Uint256& number);

  const Image* image_;
  const MachineOptions* options_;
  std::chrono::steady_clock::time_point deadline_;
  base::Pages memory_;
  base::Pages registers_;
  std::uint64_t memory_bytes_;
  // The stacks of calls are kept, because each wire is read with a call of its own.
  std::vector<Caller> callers_, callers_in_import_;
  // The number of instructions until the limits are checked. It lasts from call to call, so that
  // many short calls neither escape the timeout nor read the clock each time.
  std::int64_t budget_ = 0;
  std::vector<std::string> messages_;  // The error messages that the program has printed.
  LogLines log_;
  FailedChecks failed_checks_;
  bool in_import_ = false;
  Observer* observer_ = nullptr;
  base::Result<std::uint64_t> (Machine::*run_)(std::uint32_t, std::uint64_t*);
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
