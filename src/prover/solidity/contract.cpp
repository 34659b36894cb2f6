#include "prover/solidity/contract.h"
