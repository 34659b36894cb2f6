# Layer 4, engine: the one path from inputs to a verified proof, which commands, libraries and workers all take. It finds the
# curve and the proof system of a file, runs the witness program, and keeps the cache of a prepared key.
# A new kind of witness program has its parser in circom/witness. Here it implements WitnessProgram, and this_curve.cpp chooses it.
zkp_module(prover/engine PER_CURVE
  DEPS prover/circom/witness prover/circom/witness/graphs
       prover/systems/groth16/system prover/systems/plonk prover/systems/fflonk)
# What a process that makes one proof keeps for the next one.
zkp_module(prover/engine/one_shot DEPS prover/engine)
target_compile_definitions(zkp_prover_engine_one_shot PRIVATE ZKP_VERSION="${PROJECT_VERSION}")
set_source_files_properties(curves.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # WebAssembly replaces it
