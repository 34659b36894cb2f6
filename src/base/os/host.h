#pragma once

#include <cstddef>
#include <cstdint>

// What stands in for the operating system in WebAssembly. Each program defines these functions.
extern "C" {

// Fills the bytes from the platform's secure generator. False if there is none.
bool zkp_host_random(std::uint8_t* bytes, std::size_t size);

// How many threads may calculate at once.
unsigned zkp_host_cores();
}
