# Layer 3, systems: the proof systems. They turn a key and a witness into a proof, and verify it. They know nothing of inputs,
# witness programs or files on disk. This folder has their interfaces, and each system a folder with its own file formats.
#   flaws     the shared rules that report unsafe keys. A key that must not load at all is refused by its system's reader
#   groth16   the plain prover; below it, prepared keys, private proving, and the `system` that implements the interfaces
#   plonkish  what plonk and fflonk share, including the reader of their keys
zkp_module(prover/systems DEPS statement prover/circom/formats prover/math/msm/runners)
zkp_module(prover/systems/flaws PER_CURVE DEPS prover/systems prover/math/ntt prover/math/random)
zkp_module(prover/systems/groth16 PER_CURVE EACH_CURVE verify_test
  DEPS prover/circom/formats prover/math/ntt prover/math/msm/uniform)
zkp_module(prover/systems/groth16/formats PER_CURVE DEPS prover/systems/groth16)
zkp_module(prover/systems/groth16/private_proving PER_CURVE DEPS prover/systems prover/systems/groth16
  TEST_DEPS prover/systems/groth16/formats)
zkp_module(prover/systems/groth16/preparation PER_CURVE EACH_CURVE reference_test uniform_test DEPS prover/systems/groth16)
zkp_module(prover/systems/groth16/system PER_CURVE
  DEPS prover/systems/flaws prover/systems/groth16/formats prover/systems/groth16/preparation
       prover/systems/groth16/private_proving)
zkp_module(prover/systems/plonkish PER_CURVE DEPS prover/systems/flaws prover/math/msm/uniform)
zkp_module(prover/systems/plonk PER_CURVE DEPS prover/systems/plonkish)
zkp_module(prover/systems/fflonk PER_CURVE DEPS prover/systems/plonkish TEST_DEPS prover/systems/plonk prover/systems/groth16)
