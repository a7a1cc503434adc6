# One doctest executable per folder; `ctest -R domain`, or run build/*/tests/domain_tests -tc="...".

# They are many, and have all of the node in them. What is delivered is linked as ever.
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# Defined in every preset, so that the linter finds its flags.
add_library(sanitizer_hooks OBJECT EXCLUDE_FROM_ALL support/sanitizer_hooks.cpp)
target_compile_definitions(sanitizer_hooks PRIVATE
                           USHER_REPORT_FOLDER="${PROJECT_BINARY_DIR}/sanitizer-reports")
if(USHER_ASAN)  # every program gets them, also the servers
  target_link_libraries(usher_flags INTERFACE $<BUILD_INTERFACE:$<TARGET_OBJECTS:sanitizer_hooks>>)
endif()

add_library(usher_test_main OBJECT support/main.cpp support/source_folder.cpp)
target_link_libraries(usher_test_main PUBLIC usher_flags dep_doctest)
set_source_files_properties(support/source_folder.cpp PROPERTIES COMPILE_DEFINITIONS
                            USHER_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

# What is tested is compiled as it is delivered. Its tests run once for each time that they are
# compiled: that takes two thirds of the time so, and half for those that don't compute.
if(NOT USHER_ASAN)
  add_compile_options($<$<CONFIG:Release>:-O1>)
endif()
set(compiled_quickly $<$<CONFIG:Release>:-O0>)

# usher_tests(FOLDER [COMPUTES] TIMEOUT seconds LINK libs... [APART files...])
# A TIMEOUT only detects a hang. Five tests and the linter share two processors, so make it at least
# ten times the test's CPU time.
# COMPUTES: its tests are optimised. APART: those that define something outside their namespace.
function(usher_tests folder)
  cmake_parse_arguments(arg "COMPUTES" "TIMEOUT" "LINK;APART" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*_test.cpp)
  if(NOT sources)
    return()
  endif()
  add_executable(${folder}_tests ${sources} $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(${folder}_tests PRIVATE dep_doctest ${arg_LINK})
  if(NOT arg_COMPUTES)
    target_compile_options(${folder}_tests PRIVATE ${compiled_quickly})
  endif()
  usher_unity(${folder}_tests AT_A_TIME 20 APART ${arg_APART})
  usher_add_test(${folder} ${folder}_tests TIMEOUT ${arg_TIMEOUT})
endfunction()

usher_tests(base TIMEOUT 60 LINK usher_base usher_log dep_json)
usher_tests(domain COMPUTES TIMEOUT 60 LINK usher_domain)
usher_tests(codec TIMEOUT 180 LINK usher_codec)
usher_tests(persistence COMPUTES TIMEOUT 900 LINK usher_persistence)
usher_tests(config TIMEOUT 60 LINK usher_config)
# No application is linked: the runtime stands alone.
usher_tests(runtime TIMEOUT 120 LINK usher_runtime
            APART runtime/slips_test.cpp runtime/worker_pool_failures_test.cpp)
usher_tests(links TIMEOUT 600 LINK usher_links)
usher_tests(models COMPUTES TIMEOUT 600 LINK usher_links)
usher_tests(actors TIMEOUT 600 LINK usher_actors dep_httplib APART actors/start_test.cpp)
usher_tests(search TIMEOUT 120 LINK usher_actors)
usher_tests(shows TIMEOUT 300 LINK usher_actors)
add_subdirectory(shows)
usher_tests(customers TIMEOUT 60 LINK usher_actors)
add_subdirectory(customers)
# libjwt and cpp-httplib: second opinions.
usher_tests(http TIMEOUT 600 LINK usher_http dep_jwt dep_httplib APART http/constant_time_test.cpp)
target_sources(http_tests PRIVATE support/api_client.cpp)
usher_tests(subscriptions COMPUTES TIMEOUT 120 LINK usher_subscriptions)
target_sources(subscriptions_tests PRIVATE subscriptions/simulation.cpp)
# Subscriptions over a whole node.
usher_tests(delivery TIMEOUT 120 LINK usher_actors dep_httplib APART delivery/webhook_test.cpp)
# What turns settings into options; the commands are tested by tests/integration.
usher_tests(cli TIMEOUT 60 LINK usher_http usher_config)
target_sources(cli_tests PRIVATE ${CMAKE_SOURCE_DIR}/server/certificate.cpp
               ${CMAKE_SOURCE_DIR}/cli/cluster/goal.cpp
               ${CMAKE_SOURCE_DIR}/server/bookkeeper.cpp ${CMAKE_SOURCE_DIR}/server/ledger_figures.cpp
               ${CMAKE_SOURCE_DIR}/server/sales.cpp ${CMAKE_SOURCE_DIR}/server/settings.cpp
               ${CMAKE_SOURCE_DIR}/server/told_settings.cpp ${CMAKE_SOURCE_DIR}/cli/cluster/wholeness.cpp)
usher_tests(tidy COMPUTES TIMEOUT 360 LINK usher_flags)

if(TARGET usher_raft)
  # The product's Raft library plus consensus/raft/stay.go.
  usher_raft_library(usher_raft_simulation libusher_raft_simulation -tags=simulation)
else()
  usher_skipped_test(cluster "Go and etcd/raft are missing, so no cluster test is built")
endif()
add_subdirectory(tooling)

# Folders with build rules of their own.
foreach(folder explore consensus replicas integration cluster sim blog fuzz soak repeat deploy)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

add_subdirectory(docs)
add_subdirectory(compat)
add_subdirectory(admission)
add_subdirectory(archive)
add_subdirectory(ledger)
add_subdirectory(office)
add_subdirectory(storefront)
add_subdirectory(routes)

# `--seeds -4` was tried for ever.
foreach(program usher-sim usher-explore usher-consensus-sim)
  if(TARGET ${program})
    add_test(NAME ${program}_usage COMMAND ${program} --seeds -4)
    set_tests_properties(${program}_usage PROPERTIES TIMEOUT 10 PASS_REGULAR_EXPRESSION "Value -4 not in range")
  endif()
endforeach()
