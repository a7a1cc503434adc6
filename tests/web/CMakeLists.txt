# The checks and tests of web/, so that ctest schedules them together with all others.
if(USHER_ASAN OR USHER_TSAN)
  return()
endif()
add_custom_target(web_tests DEPENDS usher usher-blog)  # for ./dev test web

set(run ${CMAKE_CURRENT_SOURCE_DIR}/run)
usher_add_test(web_types ${run} TIMEOUT 600 LABEL check ARGS typecheck)
usher_add_test(web_catalogues ${run} TIMEOUT 600 LABEL check ARGS catalogues)
usher_add_test(web_unit ${run} TIMEOUT 900 BUSY COST 100 ARGS test)

set(folder ${PROJECT_SOURCE_DIR}/web/e2e)
file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${folder} ${folder}/*.e2e.ts ${folder}/*.api.ts)
foreach(file IN LISTS files)
  string(REGEX REPLACE "(\\.e2e)?\\.ts$" "" name ${file})
  string(MAKE_C_IDENTIFIER web_${name} name)
  set(options "")
  if(file MATCHES "\\.e2e\\.ts$")  # Chromium
    list(APPEND options BUSY)
  endif()
  if(file MATCHES "\\.long\\.")
    list(APPEND options LABEL long ENV USHER_TEST_LONG=1)
  endif()
  usher_add_test(${name} ${run} TIMEOUT 1200 COST 60 ${options} ARGS e2e e2e/${file})
endforeach()
