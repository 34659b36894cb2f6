# Connections to other programs, for the ceremony and the cluster. Nothing here knows proofs or tasks.
zkp_module(io/certificates DEPS base/crypto base/reloaded OpenSSL::SSL)
zkp_module(io/curl DEPS base/crypto base/text OpenSSL::SSL)  # every request that a program sends
zkp_module(io/http_client DEPS base/version io/certificates io/curl)  # the requests of commands, with advice for their users
zkp_module(io/s3 DEPS base/crypto base/json base/log io/curl EXPAT::EXPAT)

# Asio and Beast, compiled once. As headers only, each of their users would compile them again.
file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/texts/asio.cpp
  CONTENT "#include <boost/asio/impl/src.hpp>\n#include <boost/asio/ssl/impl/src.hpp>\n#include <boost/beast/src.hpp>\n")
add_library(asio STATIC ${PROJECT_BINARY_DIR}/texts/asio.cpp)
target_compile_definitions(asio PUBLIC BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION)
target_compile_options(asio PRIVATE ${ZKP_QUICK} ${ZKP_SERVICE_OPTIONS})
target_link_libraries(asio PUBLIC Boost::headers OpenSSL::SSL Threads::Threads)
zkp_module(io/http DEPS io/certificates io/curl asio nlohmann_json::nlohmann_json)  # the server
