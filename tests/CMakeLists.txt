# One doctest executable per folder; `ctest -R domain`, or run build/*/tests/domain_tests -tc="...".

# Most tests take longer to compile than to run, so they are not optimised.
add_compile_options($<$<CONFIG:Release>:-O0>)

# They are many, and have all of the node in them. What is delivered is linked as ever.
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
  # A linker keeps the first copy of each template, which should be the product's optimised one.
  # Unlike GNU ld, mold accepts a library before the objects that use it.
  string(REPLACE "<OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()

# Defined in every preset, so that the linter finds its flags.
add_library(sanitizer_hooks OBJECT EXCLUDE_FROM_ALL support/sanitizer_hooks.cpp)
target_compile_definitions(sanitizer_hooks PRIVATE
                           USHER_REPORT_FOLDER="${PROJECT_BINARY_DIR}/sanitizer-reports")
if(USHER_ASAN)  # every program gets them, also the servers
  target_link_libraries(usher_flags INTERFACE $<BUILD_INTERFACE:$<TARGET_OBJECTS:sanitizer_hooks>>)
endif()

add_library(usher_test_paths STATIC support/built_files.cpp support/source_folder.cpp)
target_link_libraries(usher_test_paths PUBLIC usher_flags)
target_compile_definitions(usher_test_paths PRIVATE USHER_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           USHER_BUILD_DIR="${PROJECT_BINARY_DIR}")
usher_one_unit(usher_test_paths)

add_library(usher_test_main OBJECT support/main.cpp)
target_link_libraries(usher_test_main PUBLIC usher_test_paths dep_doctest)
usher_optimise(-O1 usher_test_main usher_test_paths)

add_library(usher_memory_store STATIC support/memory_store.cpp)
target_link_libraries(usher_memory_store PUBLIC usher_persistence)
usher_optimise(-O2 usher_memory_store)

add_test(NAME copy_servers
         COMMAND ${CMAKE_COMMAND} -DFROM=${PROJECT_BINARY_DIR} -DTO=${PROJECT_BINARY_DIR}/tested
                 -P ${PROJECT_SOURCE_DIR}/cmake/copy_servers.cmake)
# It runs alone. Cheap tests would otherwise start beside it, and leave no room for the widest ones
# until the end of the run.
set_tests_properties(copy_servers PROPERTIES FIXTURES_SETUP servers RUN_SERIAL ON)

# usher_tests(FOLDER [options of usher_add_test] LINK libs... [APART files...]): FOLDER/*_test.cpp
function(usher_tests folder)
  cmake_parse_arguments(arg "" "" "LINK;APART" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*_test.cpp)
  usher_test_program(${folder}_tests SOURCES ${sources} LINK ${arg_LINK} APART ${arg_APART})
  usher_add_test(${folder} ${folder}_tests ${arg_UNPARSED_ARGUMENTS})
endfunction()

usher_tests(base TIMEOUT 60 LINK usher_base usher_log dep_json)
usher_tests(domain TIMEOUT 180 LINK usher_domain)
usher_tests(codec TIMEOUT 180 LINK usher_codec)
usher_tests(persistence TIMEOUT 900 COST 100 LINK usher_persistence)
usher_tests(config TIMEOUT 60 LINK usher_config)
# No application is linked: the runtime stands alone.
usher_tests(runtime TIMEOUT 120 LINK usher_runtime
            APART runtime/slips_test.cpp runtime/worker_pool_failures_test.cpp)
usher_tests(links TIMEOUT 600 LINK usher_links)
usher_tests(models TIMEOUT 600 BUSY LINK usher_links)
usher_tests(actors TIMEOUT 600 LINK usher_actors dep_httplib APART actors/start_test.cpp)
usher_tests(search TIMEOUT 120 LINK usher_actors)
usher_tests(shows TIMEOUT 300 LINK usher_actors)
usher_tests(customers TIMEOUT 60 LINK usher_actors)
# libjwt and cpp-httplib: second opinions.
usher_tests(http TIMEOUT 600 LINK usher_http dep_jwt dep_httplib dep_yaml
            APART http/constant_time_test.cpp)
target_sources(http_tests PRIVATE support/api_client.cpp)
usher_tests(subscriptions TIMEOUT 120 LINK usher_subscriptions)
target_sources(subscriptions_tests PRIVATE subscriptions/simulation.cpp)
# Subscriptions over a whole node.
usher_tests(delivery TIMEOUT 120 LINK usher_actors dep_httplib APART delivery/webhook_test.cpp)
# What turns settings into options; the commands are tested by tests/integration.
usher_tests(cli TIMEOUT 60 LINK usher_commands)
if(NOT USHER_ASAN)
  usher_tests(tidy TIMEOUT 360 LABEL check LINK usher_flags)
  usher_optimise(-O1 tidy_tests)
endif()
usher_optimise(-O1 models_tests)
usher_optimise(-Og subscriptions_tests)

foreach(folder persistence runtime models actors search shows customers http delivery cli)
  target_link_libraries(${folder}_tests PRIVATE usher_memory_store)
endforeach()

if(TARGET usher_raft)
  # The product's Raft library plus consensus/raft/stay.go.
  usher_raft_library(usher_raft_simulation libusher_raft_simulation -tags=simulation)
else()
  usher_skipped_test(cluster "Go and etcd/raft are missing, so no cluster test is built")
endif()

# Folders with build rules of their own.
foreach(folder tooling explore consensus replicas integration cluster sim blog fuzz soak deploy web)
  add_subdirectory(${folder})
endforeach()
include(scripts.cmake)

# `--seeds -4` was tried for ever.
foreach(program usher-sim usher-explore usher-consensus-sim)
  if(TARGET ${program})
    add_test(NAME ${program}_usage COMMAND ${program} --seeds -4)
    set_tests_properties(${program}_usage PROPERTIES TIMEOUT 10 PASS_REGULAR_EXPRESSION "Value -4 not in range")
  endif()
endforeach()
