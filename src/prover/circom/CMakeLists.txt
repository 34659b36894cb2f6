# Layer 2, circom: circuits and their witnesses, whatever system proves them.
#   constraints  rank-1 constraint systems
#   formats      .r1cs, .wtns, .sym, .ptau, their container, and numbers and points in JSON; `generic` needs no curve
#   witness      circom's witness programs: `inputs`; `wasm` translates their WebAssembly instructions into ours, which
#                `machine` interprets and `unrolled` turns into steps without loops; `graphs` reads what other tools have unrolled
zkp_module(prover/circom DEPS prover prover/math/field)
zkp_module(prover/circom/constraints PER_CURVE DEPS prover/circom)
zkp_module(prover/circom/formats/generic DEPS base/json prover/math/parallel)
target_include_directories(zkp_prover_circom_formats_generic SYSTEM PRIVATE ${ZKP_XXHASH})
zkp_module(prover/circom/formats PER_CURVE DEPS prover/circom/formats/generic prover/circom/constraints prover/math/pairing)
zkp_module(prover/circom/witness/inputs PER_CURVE DEPS prover/circom/constraints base/json statement
  TEST_DEPS prover/circom/formats)
zkp_module(prover/circom/witness/wasm DEPS prover/circom/witness/inputs)
zkp_module(prover/circom/witness/machine PER_CURVE DEPS prover/circom/witness/wasm)
zkp_module(prover/circom/witness/unrolled PER_CURVE DEPS prover/circom/witness/machine prover/math/kernels)
zkp_module(prover/circom/witness/graphs PER_CURVE DEPS prover/circom/witness/unrolled prover/math/ntt
  TEST_DEPS prover/circom/formats)
zkp_module(prover/circom/witness PER_CURVE DEPS prover/circom/witness/unrolled TEST_DEPS prover/circom/formats)
