# The second application: its rules and lists, simulated, and its real executable over HTTP.
add_executable(blog_tests rules_test.cpp queries_test.cpp golden_test.cpp sim_test.cpp
               $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(blog_tests PRIVATE usher_blog usher_sim_world dep_doctest)
usher_unity(blog_tests)
target_compile_options(blog_tests PRIVATE ${compiled_quickly})
add_test(NAME blog COMMAND blog_tests)
set_tests_properties(blog PROPERTIES TIMEOUT 300)

add_executable(blog_served_tests contract_test.cpp moderation_test.cpp
               $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(blog_served_tests PRIVATE usher_integration_support dep_doctest)
target_compile_definitions(blog_served_tests PRIVATE USHER_BLOG_BIN="$<TARGET_FILE:usher-blog>")
add_dependencies(blog_served_tests usher-blog)
target_compile_options(blog_served_tests PRIVATE ${compiled_quickly})
usher_unity(blog_served_tests)
add_test(NAME blog_served COMMAND blog_served_tests)
set_tests_properties(blog_served PROPERTIES TIMEOUT 300)

if(TARGET usher_raft)
  add_executable(blog_cluster_tests cluster_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(blog_cluster_tests PRIVATE usher_integration_support dep_doctest)
  target_compile_definitions(blog_cluster_tests PRIVATE USHER_BLOG_BIN="$<TARGET_FILE:usher-blog>")
  target_compile_options(blog_cluster_tests PRIVATE ${compiled_quickly})
  add_dependencies(blog_cluster_tests usher-blog usher)
  add_test(NAME blog_cluster COMMAND blog_cluster_tests)
  set_tests_properties(blog_cluster PROPERTIES TIMEOUT 300)
endif()
