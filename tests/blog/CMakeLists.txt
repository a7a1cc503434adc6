# The second application: its rules and lists, simulated, and its real executable over HTTP.
usher_test_program(blog_tests LINK usher_blog usher_sim_world usher_integration_support
                   SOURCES rules_test.cpp queries_test.cpp golden_test.cpp sim_test.cpp
                           contract_test.cpp moderation_test.cpp)
add_dependencies(blog_tests usher-blog)
usher_add_test(blog_served blog_tests TIMEOUT 300 FILES contract moderation)
if(TARGET usher_raft)
  target_sources(blog_tests PRIVATE cluster_test.cpp)
  add_dependencies(blog_tests usher)
  usher_add_test(blog_cluster blog_tests TIMEOUT 300 FILES cluster)
endif()
usher_add_remaining_tests(blog blog_tests TIMEOUT 300)
