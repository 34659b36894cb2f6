# The prover, which knows nothing of the network. It has five layers. Each uses only those before it, and its own CMakeLists.txt
# says what belongs there. All of them get their threads, cancellation and progress from job.h.
zkp_module(prover DEPS base statement)
add_subdirectory(math)
add_subdirectory(circom)
add_subdirectory(systems)
add_subdirectory(engine)
add_subdirectory(tools)
