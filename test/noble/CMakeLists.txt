# Our side of the comparisons with @noble/curves.
add_executable(zkp-calculator calculator.cpp)
target_link_libraries(zkp-calculator PRIVATE zkp_prover_curve)
target_compile_definitions(zkp-calculator PRIVATE ${ZKP_FIRST_CURVE})
target_compile_options(zkp-calculator PRIVATE -O1)
