# usher-nats: events of a shop for a broker. Only where its library is, installed or unpacked by
# ./dev test: deploy/packages.txt, [nats].
set(unpacked ${CMAKE_SOURCE_DIR}/build/nats/usr)
find_path(NATS_HEADERS nats/nats.h HINTS ${unpacked}/include)
find_library(NATS_LIBRARY nats HINTS ${unpacked}/lib/${CMAKE_LIBRARY_ARCHITECTURE})
if(NATS_HEADERS AND NATS_LIBRARY)
  add_library(dep_nats INTERFACE)
  target_include_directories(dep_nats SYSTEM INTERFACE ${NATS_HEADERS})
  # So that the libraries which it needs itself are found beside it.
  target_link_libraries(dep_nats INTERFACE ${NATS_LIBRARY} -Wl,--disable-new-dtags)
  add_executable(usher-nats audit.cpp bridge.cpp broker.cpp shop.cpp
                 ${CMAKE_SOURCE_DIR}/base/host_port.cpp)
  target_link_libraries(usher-nats PRIVATE usher_flags dep_httplib dep_json dep_cli dep_nats)
  usher_unity(usher-nats)
  if(NOT USHER_ASAN)  # as the shop has it: half of the time goes to small pieces of memory
    target_link_options(usher-nats PRIVATE -Wl,--no-as-needed)
    target_link_libraries(usher-nats PRIVATE dep_malloc)
  endif()
endif()
