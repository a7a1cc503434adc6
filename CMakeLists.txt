# Usher: one static library per layer. The link lines below are the architecture's arrows:
#   main -> http -> market -> runtime -> (persistence | consensus) -> base; tests/tidy checks the
#   includes too. Beside the shop's http and market stands examples/blog, on `service` as they are.
cmake_minimum_required(VERSION 4.4)
project(usher VERSION 0.6.0 LANGUAGES CXX)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Usher needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} is version "
                      "${CMAKE_CXX_COMPILER_VERSION}. To change the compiler, delete ${PROJECT_BINARY_DIR}.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and a scanned file cannot join a unity build
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(THREADS_PREFER_PTHREAD_FLAG ON)
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
# As fast as CMake's -O3, and compiled in four fifths of the time (docs/decisions/0041).
string(REPLACE -O3 -O2 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")

option(USHER_ASAN "address and undefined-behaviour sanitizers" OFF)
option(USHER_TSAN "thread sanitizer, for what knows no CAF: the lab (bench/lab)" OFF)
option(USHER_FUZZ "libFuzzer targets (needs clang)" OFF)
option(USHER_UNITY "a release is compiled several files at a time" ON)
option(USHER_TESTS "tests" ${PROJECT_IS_TOP_LEVEL})
option(USHER_BENCH "benchmarks, loader and lab" ${PROJECT_IS_TOP_LEVEL})
option(USHER_WORKBOOK "only the races of docs/lab/workbook.md, without the server's libraries" OFF)

find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()

if(PROJECT_IS_TOP_LEVEL)
  include(cmake/gcc_runtime.cmake)
endif()
include(cmake/unity.cmake)
include(cmake/layers.cmake)

add_library(usher_flags INTERFACE)
target_include_directories(usher_flags INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
target_compile_features(usher_flags INTERFACE cxx_std_23)
# A GCC that was built for an old C library, as conda-forge's is, times condition variables by the time
# of day. Setting the clock back would then stall every thread that waits with a timeout.
target_compile_definitions(usher_flags INTERFACE _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)
if(PROJECT_IS_TOP_LEVEL)  # other projects choose their own warnings
  target_compile_options(usher_flags INTERFACE
                         "$<BUILD_INTERFACE:-Wall;-Wextra;-Wshadow;-Wconversion>")
  # __FILE__ is then the same in every clone, so a compiler cache can share the objects.
  target_compile_options(usher_flags INTERFACE
                         $<BUILD_INTERFACE:-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=>)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC reports maybe-uninitialized for guarded reads of std::optional and for empty buffers.
  # StreamTable skips the aggregates that a file has not defined yet, and it does so on purpose.
  target_compile_options(usher_flags INTERFACE -Wno-maybe-uninitialized -Wno-sfinae-incomplete)
endif()
include(cmake/sanitizers.cmake)

if(USHER_WORKBOOK)
  include(cmake/testing.cmake)
  add_subdirectory(tests/explore)
  return()
endif()

include(cmake/dependencies.cmake)
include(cmake/shop_dependencies.cmake)
include(cmake/raft.cmake)

usher_layer(usher_base FOLDERS base LINK dep_icu dep_curl)
usher_layer(usher_log FOLDERS base/log LINK usher_base dep_log)
usher_layer(usher_model FOLDERS actors/runtime/model LINK usher_base)
usher_layer(usher_domain FILES actors/market/domain/*.cpp LINK usher_model)
usher_layer(usher_persistence
            FOLDERS persistence persistence/files persistence/journal persistence/rocksdb
                    persistence/wal
            LINK usher_base dep_rocksdb dep_isal dep_crypto)
usher_layer(usher_consensus FOLDERS consensus LINK usher_base ${CMAKE_DL_LIBS})
# The runtime knows no application: whoever wants one links it (tests/tidy checks the includes).
usher_layer(usher_runtime_codec FOLDERS actors/runtime/codec LINK usher_model usher_persistence)
usher_layer(usher_runtime
            FOLDERS actors/runtime actors/runtime/entities actors/runtime/placement
                    actors/runtime/projections actors/runtime/replication actors/runtime/routing
                    actors/runtime/queries actors/runtime/scheduling actors/runtime/tasks
            LINK usher_runtime_codec usher_persistence usher_consensus dep_caf
                 $<LINK_ONLY:usher_log>)
# Between the nodes of a cluster; who is alone never uses it.
usher_layer(usher_links FOLDERS actors/cluster/membership actors/cluster/transport
            LINK usher_runtime usher_persistence dep_caf_io dep_ssl)
# The stored formats need no actors, so their tests link them alone.
usher_layer(usher_codec
            FILES actors/market/*_codec.cpp actors/market/core/codec.cpp
            LINK usher_domain usher_runtime_codec)
# Who has which event of a subscription: pure.
usher_layer(usher_subscriptions FOLDERS actors/market/events/subscriptions LINK usher_codec)
# Separate, so that only the server loads the libraries that print.
usher_layer(usher_mailer FOLDERS actors/market/mail/printing
            FILES actors/market/mail/mailer.cpp actors/market/mail/printer_pool.cpp
                  actors/market/mail/mail_printer.cpp
            LINK usher_actors dep_asio dep_isal dep_printing)
usher_layer(usher_actors FILES actors/market/*.cpp
            LINK usher_runtime usher_subscriptions dep_crypto dep_cctz dep_csv dep_curl dep_json
                 dep_icu_formats dep_oath dep_sodium)
usher_layer(usher_config FOLDERS config LINK usher_base dep_toml)
# The web's engine: it would serve any application.
usher_layer(usher_front FOLDERS http/front http/front/net http/front/protocol http/front/sse
            LINK usher_log dep_asio dep_crypto dep_json dep_ssl dep_prometheus)
# What the program of any application needs, between the runtime and the web's engine.
usher_layer(usher_service FOLDERS service service/cluster service/process
            LINK usher_runtime usher_links usher_front dep_cli)
# Runs during the build (cmake/api_description.cmake).
usher_layer(usher_api_page FILES http/docs/api_page*.cpp LINK usher_front dep_crypto dep_yaml)
usher_layer(usher_http FILES http/*.cpp
            LINK usher_service usher_actors dep_asio dep_crypto dep_json dep_ssl dep_prometheus
                 dep_cmark dep_zlib dep_zxcvbn)
usher_layer(usher_commands FOLDERS cli cli/cluster cli/setup server
            LINK usher_http usher_actors usher_links usher_config usher_log dep_cli dep_httplib dep_cctz
                 usher_mailer)
target_compile_definitions(usher_commands PRIVATE USHER_VERSION="${PROJECT_VERSION}")
foreach(layer IN ITEMS base log consensus persistence runtime subscriptions mailer front)
  usher_units(usher_${layer} "all=.")
endforeach()
# Tests link other files in the place of those that are compiled apart.
usher_units(usher_links "apart=link_version" "all=.")
usher_units(usher_codec "apart=ticket_codec|show_codec" "others=.")
usher_units(usher_config "sizes=sizing|units" "settings=.")
usher_units(usher_domain "apart=/show.cpp|/subscription.cpp" "orders=/(invoices|ledger|sales)/"
            "tickets=/(admission|tickets)/" "others=.")
usher_units(usher_actors "apart=/buyer_calls"
            "shows=/shows/|/show_entry" "events=/events/" "payments=/(payments|outbound)/"
            "cold=/(customers|identity|invoices|migration)/|/audience/box_office"
            "cold=/ledger/(backup_time|payouts|reconcil|restore_)"
            "wiring=/wiring/" "baskets=/baskets/|/sales/parts"
            "ledger=/(ledger|audience|codes|language)/" "archive=/archive/" "sales=.")
usher_units(usher_http "core=^http/(core|page)/|/ledger/(ledger_text|.*_view)"
            "cold=^http/(customers|docs|identity|invoices|ledger|organisations|outbox|venues)/"
            "cold=/audience/(audience|box_office|support)|/codes/codes|/operations"
            "cold=/events/(subscriptions|tokens)|/shows/(productions|seat_marks)"
            "cold=/sales/(reconciliation|refunds|seller_|settlements)"
            "baskets=/baskets/" "shows=/shows/" "routes=.")
usher_units(usher_service "apart=^service/reply" "all=.")
usher_units(usher_commands "server=^server/" "cold=.")
usher_optimise(-O1 usher_commands usher_service usher_mailer)
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_FLAGS_RELEASE MATCHES -O2)
  set_source_files_properties(service/reply.cpp PROPERTIES COMPILE_OPTIONS -O2)  # every request runs it
endif()
usher_optimise(-Og usher_config usher_api_page)
include(cmake/catalogues.cmake)
include(cmake/templates.cmake)
include(cmake/api_description.cmake)

if(EXISTS ${PROJECT_SOURCE_DIR}/main.cpp)
  add_executable(usher main.cpp)
  target_link_libraries(usher PRIVATE usher_commands)
  usher_link_first(usher base log domain persistence consensus runtime links codec subscriptions actors
                   front http service mailer commands)
  if(TARGET usher_raft)
    add_dependencies(usher usher_raft)  # lies beside it, and only a node with peers loads it
  endif()
  if(NOT USHER_ASAN)
    # A request is made on one thread and freed on others. Nothing of it is
    # called by name, so the linker would leave it out.
    target_link_options(usher PRIVATE -Wl,--no-as-needed)
    target_link_libraries(usher PRIVATE dep_malloc)
  endif()
endif()

include(cmake/export.cmake)
if(NOT PROJECT_IS_TOP_LEVEL)
  # Inside another project: build only what it links, and add no examples, tests or install rules.
  set_directory_properties(PROPERTIES EXCLUDE_FROM_ALL ON)
  return()
endif()

# Beside the core of consensus, as above.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
add_subdirectory(examples/blog)
unset(CMAKE_RUNTIME_OUTPUT_DIRECTORY)
if(TARGET usher_raft)
  add_dependencies(usher-blog usher_raft)
endif()
add_subdirectory(examples/nats)

find_program(PYTHON3 python3 HINTS /usr/bin)  # the one that sees the packages of deploy/packages.txt
include(cmake/testing.cmake)
if(USHER_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(USHER_BENCH AND EXISTS ${PROJECT_SOURCE_DIR}/bench/CMakeLists.txt)
  add_subdirectory(bench)
endif()
include(cmake/install.cmake)
