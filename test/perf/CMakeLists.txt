# The load tool, and its unit test. It speaks HTTP as any client does and knows nothing of the services.
add_library(perf STATIC bodies.cpp client.cpp load.cpp percentiles.cpp report.cpp)
target_include_directories(perf PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(perf PUBLIC zkp_base_os zkp_base_text asio nlohmann_json::nlohmann_json)
target_compile_options(perf PRIVATE ${ZKP_QUICK})
zkp_precompile(perf)

add_executable(zkp-load main.cpp)
target_link_libraries(zkp-load PRIVATE perf CLI11::CLI11)
target_compile_options(zkp-load PRIVATE ${ZKP_QUICK})
zkp_precompile(zkp-load)

# The workers of fleet.py.
add_executable(zkp-stand-ins stand_ins.cpp)
target_link_libraries(zkp-stand-ins PRIVATE zkp_cluster_worker CLI11::CLI11)
target_compile_options(zkp-stand-ins PRIVATE ${ZKP_QUICK})

add_executable(perf_test percentiles_test.cpp bodies_test.cpp load_test.cpp)
target_link_libraries(perf_test PRIVATE perf GTest::gmock GTest::gtest_main)
target_compile_options(perf_test PRIVATE -O0)
zkp_precompile(perf_test TEST)
zkp_register_tests(perf_test perf)
