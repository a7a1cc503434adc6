# One program per parser of outside bytes. With USHER_FUZZ and clang: libFuzzer targets, which run
# until they are stopped: ./dev fuzz framing
# Otherwise: the same properties over the corpus and seeded mutations of it, as ctest fuzz_NAME.

# One input may take this long. Typical inputs take microseconds; the limit catches quadratic work.
set(input_seconds 2)
if(USHER_ASAN)
  set(input_seconds 10)
endif()
# Parsers of text also get inputs as large as a request body.
set(with_large_inputs config cookie_jwt ids_cursors json_body seats)

if(USHER_FUZZ AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  # What is fuzzed has to be instrumented, or libFuzzer is blind. Only these files: Clang 14 can't
  # compile asio's coroutines, and no parser has any.
  set(parsed_by_http front/accept front/ascii front/base64 front/errors front/etag front/json
                     front/protocol/framing front/sse/public_event front/fields front/next_link
                     front/json_body front/message front/rate_limit front/text requests/auth
                     requests/order_request requests/refund_request views/sale_view
                     requests/email requests/validation routes/listing views/conditional
                     views/admission_view views/json_views views/problem)
  list(TRANSFORM parsed_by_http PREPEND ${CMAKE_SOURCE_DIR}/http/)
  list(TRANSFORM parsed_by_http APPEND .cpp)
  file(GLOB read_back CONFIGURE_DEPENDS
       ${CMAKE_SOURCE_DIR}/base/*.cpp ${CMAKE_SOURCE_DIR}/actors/market/domain/*.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/codec/*.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/core/sealing.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/seating/*.cpp ${CMAKE_SOURCE_DIR}/http/requests/shows/*.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/shows/local_time.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/accounts/sealed_tokens.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/mail/mime.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/admission/ticket_code.cpp
       ${CMAKE_SOURCE_DIR}/actors/runtime/model/*.cpp ${CMAKE_SOURCE_DIR}/actors/runtime/codec/*.cpp
       ${CMAKE_SOURCE_DIR}/actors/runtime/routing/ask_frames.cpp
       ${CMAKE_SOURCE_DIR}/actors/runtime/replication/replica_frames.cpp
       ${CMAKE_SOURCE_DIR}/actors/cluster/membership/layout.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/payments/currency_scale.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/payments/stripe_amounts.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/payments/stripe_json.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/payments/stripe_objects.cpp
       ${CMAKE_SOURCE_DIR}/actors/market/payments/stripe_webhook.cpp
       ${CMAKE_SOURCE_DIR}/actors/runtime/queries/query_frames.cpp
       ${CMAKE_SOURCE_DIR}/actors/runtime/queries/log_pages.cpp
       ${CMAKE_SOURCE_DIR}/config/*.cpp ${CMAKE_SOURCE_DIR}/consensus/*.cpp
       ${CMAKE_SOURCE_DIR}/persistence/wal/acked_file.cpp
       ${CMAKE_SOURCE_DIR}/persistence/checksum.cpp ${CMAKE_SOURCE_DIR}/persistence/journal/record_codec.cpp)
  add_library(usher_fuzzed STATIC ${parsed_by_http} ${read_back})
  target_compile_options(usher_fuzzed PUBLIC -fsanitize=fuzzer-no-link,address,undefined
                         -fno-sanitize-recover=undefined)
  target_link_options(usher_fuzzed PUBLIC -fsanitize=fuzzer,address,undefined)
  target_link_libraries(usher_fuzzed PUBLIC usher_flags dep_expected dep_icu dep_json dep_crypto dep_toml
                        dep_cctz dep_csv Threads::Threads ${CMAKE_DL_LIBS})
  set(fuzzed usher_fuzzed)
else()
  set(fuzzed usher_http usher_config usher_consensus)
  add_library(usher_fuzz_replay OBJECT replay_main.cpp)
  target_link_libraries(usher_fuzz_replay PRIVATE usher_flags)
  target_compile_definitions(usher_fuzz_replay PRIVATE USHER_FUZZ_INPUT_SECONDS=${input_seconds})
endif()

file(GLOB fuzzers CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_fuzz.cpp)
foreach(source IN LISTS fuzzers)
  get_filename_component(target ${source} NAME_WE)
  string(REGEX REPLACE "_fuzz$" "" name ${target})
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  if(TARGET usher_fuzzed)
    add_executable(${target} ${source})
    set(arguments -runs=20000 -seed=1 -timeout=${input_seconds} ${corpus})
  else()
    add_executable(${target} ${source} $<TARGET_OBJECTS:usher_fuzz_replay>)
    set(arguments ${corpus})
    if(name IN_LIST with_large_inputs)
      list(APPEND arguments --large)
    endif()
  endif()
  target_link_libraries(${target} PRIVATE ${fuzzed})
  add_test(NAME fuzz_${name} COMMAND ${target} ${arguments})
  set_tests_properties(fuzz_${name} PROPERTIES TIMEOUT 120)
endforeach()
