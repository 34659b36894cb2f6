# What a compromised worker would try. The unit test of cluster/worker/sandbox links it, and other tests preload it into zkp-worker.
add_library(escape STATIC attempts.cpp)
target_include_directories(escape PUBLIC ${PROJECT_SOURCE_DIR})

add_library(zkp-escape MODULE preload.cpp)
target_link_libraries(zkp-escape PRIVATE escape)
set_target_properties(zkp-escape PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
