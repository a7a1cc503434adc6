# One target per parser of outside bytes. With USHER_FUZZ and clang: libFuzzer programs, which run
# until they are stopped: ./dev fuzz framing
# Otherwise one program checks the same properties over each corpus and seeded mutations of it, as
# ctest fuzz_NAME.

# One input may take this long. Typical inputs take microseconds; the limit catches quadratic work.
set(input_seconds 2)
if(USHER_ASAN)
  set(input_seconds 10)
endif()
# Parsers of text also get inputs as large as a request body.
set(with_large_inputs config cookie_jwt ids_cursors json_body office_forms seats subscriptions)

# fuzzed_sources(FOLDER PATTERN...): instruments each PATTERN.cpp, wherever it is below FOLDER.
function(fuzzed_sources folder)
  foreach(pattern IN LISTS ARGN)
    file(GLOB_RECURSE found CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${folder}/${pattern}.cpp)
    if(NOT found)
      message(FATAL_ERROR "${folder} has no ${pattern}.cpp")
    endif()
    target_sources(usher_fuzzed PRIVATE ${found})
  endforeach()
endfunction()

file(GLOB fuzzers CONFIGURE_DEPENDS *_fuzz.cpp)
if(USHER_FUZZ AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  # libFuzzer needs instrumented code. Only the parsers and what they link to are compiled, which
  # saves time.
  add_library(usher_fuzzed STATIC)
  fuzzed_sources(base charset currency hex host_port ids phrase read_file text trace utf8)
  fuzzed_sources(config *)
  fuzzed_sources(consensus *)
  fuzzed_sources(persistence acked_file checksum erasure record_codec redo)
  fuzzed_sources(actors/runtime codec/* model/* ask_frames log_pages query_frames replica_frames)
  fuzzed_sources(actors/cluster founding frames greeting layout membership past_file small_file)
  fuzzed_sources(actors/market/domain chain handbacks ledger mail money permission order* position purchase
                 billing colour pricing production rejection seat_marks show show_merge ticket* voucher)
  fuzzed_sources(actors/market/domain bank_account basket_money questions)
  fuzzed_sources(actors/market countries gift_card_code plan_changes saved_hall)
  fuzzed_sources(http basket_forms order_additions sites)
  fuzzed_sources(actors/market *codec currency_scale fingerprint local_time mime plan_layout
                 sealed_tokens sealing seat_picker seat_plan smtp_reply stripe_amounts stripe_balance
                 stripe_json stripe_metadata stripe_objects stripe_webhook ticket_code)
  fuzzed_sources(actors/market archive_format dispatcher gateway_pacer https_call position
                 public_address webhook)
  fuzzed_sources(http/front accept ascii base64 errors etag fields framing json json_body json_value
                 message next_link public_event rate_limit text bearer client_address parser router
                 stream_answer)
  fuzzed_sources(service feed_cursor refusals)
  fuzzed_sources(http auth common_passwords cross_origin email field_types form idempotency order_request
                 origin offer_form show_form)
  fuzzed_sources(http account_forms audience_forms code_forms common_forms invoice_forms payment_forms
                 shop_forms subscription_forms ticket_forms)
  fuzzed_sources(http/shows/imports *)
  fuzzed_sources(http admission_view conditional description_html json_views listing page_parts
                 problem sale_view)
  target_compile_options(usher_fuzzed PUBLIC -O1 -fsanitize=fuzzer-no-link,address,undefined
                         -fno-sanitize-recover=undefined)
  target_link_options(usher_fuzzed PUBLIC -fsanitize=fuzzer,address,undefined)
  target_link_libraries(usher_fuzzed PUBLIC usher_flags dep_icu dep_json dep_crypto dep_toml
                        dep_asio dep_cctz dep_cmark dep_csv dep_curl dep_isal dep_sodium dep_zxcvbn
                        Threads::Threads ${CMAKE_DL_LIBS})
  # Debian's asio does not detect that Clang has standard coroutines.
  target_compile_definitions(usher_fuzzed PUBLIC ASIO_HAS_CO_AWAIT=1 ASIO_HAS_STD_COROUTINE=1)
  add_library(usher_fuzz_entry OBJECT libfuzzer_entry.cpp)
  target_link_libraries(usher_fuzz_entry PUBLIC usher_fuzzed)
  add_custom_target(fuzzers)
else()
  add_executable(fuzz_replay ${fuzzers} replay_main.cpp)
  target_link_libraries(fuzz_replay PRIVATE usher_http usher_config usher_consensus)
  target_compile_definitions(fuzz_replay PRIVATE USHER_FUZZ_INPUT_SECONDS=${input_seconds})
  usher_one_unit(fuzz_replay)
  usher_optimise(-Og fuzz_replay)
endif()

foreach(source IN LISTS fuzzers)
  get_filename_component(target ${source} NAME_WE)
  string(REGEX REPLACE "_fuzz$" "" name ${target})
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  if(TARGET usher_fuzzed)
    add_executable(${target} ${source})
    target_link_libraries(${target} PRIVATE usher_fuzz_entry)
    add_dependencies(fuzzers ${target})
    # libFuzzer adds new inputs to the first folder, which must not be the kept corpus.
    set(found ${CMAKE_BINARY_DIR}/found/${name})
    file(MAKE_DIRECTORY ${found})
    usher_add_test(fuzz_${name} ${target} TIMEOUT 120
                   ARGS -max_total_time=60 -timeout=${input_seconds} ${found} ${corpus})
  elseif(name IN_LIST with_large_inputs)
    usher_add_test(fuzz_${name} fuzz_replay TIMEOUT 120 ARGS ${corpus} --large)
  else()
    usher_add_test(fuzz_${name} fuzz_replay TIMEOUT 120 ARGS ${corpus})
  endif()
endforeach()
