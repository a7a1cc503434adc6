# The seated on-sale (docs/lab/on-sale.md).
add_executable(usher-lab-on-sale actors.cpp caf_client.cpp commit_log.cpp history.cpp main.cpp
                                 plan.cpp sale.cpp shop.cpp threads.cpp ../machine_time.cpp ${commit})
add_dependencies(usher-lab-on-sale usher_lab_commit)
target_link_libraries(usher-lab-on-sale PRIVATE usher_flags usher_actors dep_caf dep_cli
                                                Threads::Threads)
if(NOT USHER_ASAN)
  # The server's memory allocator, linked as the server links it.
  target_link_options(usher-lab-on-sale PRIVATE -Wl,--no-as-needed)
  target_link_libraries(usher-lab-on-sale PRIVATE dep_malloc)
endif()
if(TARGET usher_lab_erlang_vm)
  target_sources(usher-lab-on-sale PRIVATE erlang.cpp)
  target_link_libraries(usher-lab-on-sale PRIVATE usher_lab_erlang_vm)
endif()
