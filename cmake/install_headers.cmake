# What each installation has beside its libraries.
include(CMakePackageConfigHelpers)
install(DIRECTORY include/ TYPE INCLUDE)
write_basic_package_version_file(zkpConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/zkpConfigVersion.cmake DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/zkp)

# The crate rust-rapidsnark links four archives and then a shared library, all from the folder RAPIDSNARK_LIB_DIR.
# Ours needs only the last, so the archives are empty.
if(NOT LINUX)
  return()
endif()
set(for_rust ${PROJECT_BINARY_DIR}/rust-rapidsnark)
foreach(name rapidsnark fr fq gmp)
  file(CONFIGURE OUTPUT ${for_rust}/lib${name}.a CONTENT "!<arch>\n")
endforeach()
file(CREATE_LINK ../librapidsnark.so ${for_rust}/librapidsnark.so SYMBOLIC)
install(DIRECTORY ${for_rust} DESTINATION ${CMAKE_INSTALL_LIBDIR})
