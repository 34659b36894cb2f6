#pragma once

// Includes C-Raft's headers, which are C only: their static assertions define types within sizeof,
// and they have no extern "C". The assertions are disabled here; C-Raft's own build checks them.
//
// Some of its structs and functions have the same name. Write `struct raft_apply` for the type.

#include <cstdbool>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <uv.h>

#define static_assert(...)
extern "C" {
#include <raft.h>

#include <raft/uv.h>
}
#undef static_assert
