# Layer 1, math: arithmetic that knows nothing of circuits, files or proofs.
#   curves    the constants of each curve
#   field     Fr, Fq and its extensions
#   kernels   a folder for each instruction set, and the formulas that they share: `lanes`, and the Miller loop's in miller_steps.h
#   parallel  threads and parallel loops
#   points    G1 and G2, additions in batches, and multiplications by secrets in constant time
#   msm       multi-scalar multiplications; `runners` computes those of a proof on threads or on web workers, and
#             `uniform` makes their work independent of the scalars
#   pairing   pairings, which run the steps of kernels/miller_steps.h, and subgroup checks of many points
#   ntt       transforms of values and of points
#   random    the seeded generator of ceremonies and of the masks' pattern
zkp_module(prover/math/curves DEPS base)
list(JOIN ZKP_CURVES , curve_list)
target_compile_definitions(zkp_prover_math_curves INTERFACE ZKP_CURVE_LIST=${curve_list})
zkp_module(prover/math/field PER_CURVE EACH_CURVE constant_time_inverse_test DEPS base/os prover/math/curves)
zkp_module(prover/math/kernels PER_CURVE EACH_CURVE kernels_test kernels_fuzz DEPS prover/math/field)
include(kernels/instruction_sets.cmake)
zkp_module(prover/math/parallel DEPS base/os TBB::tbb)
zkp_module(prover/math/points PER_CURVE EACH_CURVE batch_adder_test batch_adder_fuzz curve_check_test point_test secret_multiplier_test short_scalar_test
  DEPS prover prover/math/kernels prover/math/parallel)
zkp_module(prover/math/random PER_CURVE DEPS prover/math/points)
zkp_module(prover/math/msm PER_CURVE EACH_CURVE eisenstein_digits_test msm_fuzz scale_test table_msm_test DEPS prover/math/points)
zkp_module(prover/math/msm/runners PER_CURVE DEPS prover/math/msm)
zkp_module(prover/math/msm/uniform PER_CURVE EACH_CURVE running_sums_test DEPS prover/math/msm/runners prover/math/random)
zkp_module(prover/math/pairing PER_CURVE EACH_CURVE pairing_test pairing_fuzz pairing_kernels_test subgroup_batch_test
  DEPS prover/math/msm)
zkp_module(prover/math/ntt PER_CURVE EACH_CURVE domain_test domain_fuzz DEPS prover/math/msm)
