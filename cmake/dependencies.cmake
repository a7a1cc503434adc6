# Debian's libraries, each behind one interface target dep_*. Packages: deploy/packages.txt.
# Also installed, and read by find_package(usher).
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(spdlog REQUIRED)
find_package(prometheus-cpp CONFIG REQUIRED)

pkg_check_modules(curl REQUIRED IMPORTED_TARGET libcurl)
pkg_check_modules(httplib REQUIRED IMPORTED_TARGET cpp-httplib)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc)
pkg_check_modules(isal REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(yaml REQUIRED IMPORTED_TARGET yaml-cpp)

function(usher_dependency name)
  add_library(${name} INTERFACE IMPORTED GLOBAL)
  target_link_libraries(${name} INTERFACE ${ARGN})
endfunction()

# CAF 0.17.6 ships no CMake package and no pkg-config file.
find_library(CAF_CORE caf_core REQUIRED)
find_library(CAF_IO caf_io REQUIRED)
find_library(ROCKSDB librocksdb.a REQUIRED)
find_library(JEMALLOC jemalloc REQUIRED)

usher_dependency(dep_caf ${CAF_CORE} Threads::Threads)
# CAF dereferences a null pointer to an empty tuple when it spawns a function without arguments.
# libstdc++ would abort on that in code that is not optimised.
target_compile_definitions(dep_caf INTERFACE _GLIBCXX_NO_ASSERTIONS)
usher_dependency(dep_caf_io ${CAF_IO} dep_caf)
# As an archive: its calls of itself need no table then, and a reservation less CPU.
usher_dependency(dep_rocksdb ${ROCKSDB} snappy lz4 zstd bz2 z Threads::Threads)
# For CRC-32C. Debian builds RocksDB's without the processor's instruction.
usher_dependency(dep_isal PkgConfig::isal)
usher_dependency(dep_crypto OpenSSL::Crypto)
usher_dependency(dep_ssl OpenSSL::SSL OpenSSL::Crypto)
usher_dependency(dep_httplib PkgConfig::httplib)
usher_dependency(dep_icu PkgConfig::icu)
usher_dependency(dep_curl PkgConfig::curl)
usher_dependency(dep_json nlohmann_json::nlohmann_json)
usher_dependency(dep_yaml PkgConfig::yaml)
usher_dependency(dep_log spdlog::spdlog)
usher_dependency(dep_prometheus prometheus-cpp::core)
usher_dependency(dep_malloc ${JEMALLOC})
usher_dependency(dep_toml)  # libtomlplusplus-dev: header only
usher_dependency(dep_cli)   # libcli11-dev: header only
usher_dependency(dep_asio Threads::Threads)
# Asio 1.22 decides about aligned_alloc by what was included before it, so each file for itself: what
# one allocated another would free in another way. Decided here, for all.
target_compile_definitions(dep_asio INTERFACE ASIO_STANDALONE ASIO_NO_DEPRECATED
                           ASIO_HAS_STD_ALIGNED_ALLOC=1)
# Asio caches two coroutine frames, and a request has ten. The rest would use slow aligned_alloc.
target_compile_definitions(dep_asio INTERFACE ASIO_DISABLE_AWAITABLE_FRAME_RECYCLING)

if(USHER_TESTS)
  find_package(doctest REQUIRED)
  usher_dependency(dep_doctest doctest::doctest)
  # This compiles faster. An exception inside an assertion then ends the test case as it fails.
  target_compile_definitions(dep_doctest INTERFACE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
  pkg_check_modules(jwt REQUIRED IMPORTED_TARGET libjwt)
  usher_dependency(dep_jwt PkgConfig::jwt)
endif()
