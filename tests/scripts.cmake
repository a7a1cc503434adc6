# The Python tests of the folders that have no CMakeLists.txt.

# usher_scripts(FOLDER [options of usher_add_test] [EXCEPT names...]): each FOLDER/NAME_test.py runs
# against the real program as FOLDER_NAME, unless a test of that name exists already.
function(usher_scripts folder)
  cmake_parse_arguments(arg "" "" "EXCEPT" ${ARGN})
  add_custom_target(${folder}_scripts DEPENDS usher usher_other_clock)  # for ./dev test FOLDER
  file(GLOB scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/*_test.py)
  foreach(script IN LISTS scripts)
    string(REGEX REPLACE ".*/|_test\\.py$" "" name ${script})
    if(NOT TEST ${folder}_${name} AND NOT name IN_LIST arg_EXCEPT)
      usher_python_test(${folder}_${name} ${script} ARGS -v ${arg_UNPARSED_ARGUMENTS})
    endif()
  endforeach()
endfunction()

usher_python_test(storefront_catalogues storefront/catalogues_test.py TIMEOUT 60 LABEL check)
usher_python_test(docs_pages docs/pages_test.py TIMEOUT 60 LABEL check)
usher_python_test(docs_commands docs/commands_test.py TIMEOUT 900 COST 80 ARGS ${tested_usher})
usher_python_test(repeat repeat/run_test.py TIMEOUT 120 ARGS $<TARGET_FILE:cli_tests>)
if(NOT TARGET usher_raft)
  usher_skipped_test(archive_cluster "Go and etcd/raft are missing")
endif()

foreach(folder admission archive baskets customers fairness ledger office shows storefront)
  usher_scripts(${folder} TIMEOUT 300)
endforeach()
usher_scripts(docs TIMEOUT 300 EXCEPT site)  # ./dev docs runs that one, on the site that it builds
usher_scripts(routes TIMEOUT 900 COST 80)

# This program against what the released ones stored and offered. compat/record.py adds a release.
if(NOT USHER_ASAN AND NOT USHER_TSAN)
  usher_scripts(compat TIMEOUT 600 COST 60 EXCEPT library)
  usher_python_test(compat_last_release compat/market_test.py TIMEOUT 300 ARGS -v Mixed)
  usher_python_test(compat_files compat/library_test.py TIMEOUT 900 ARGS Files)
  usher_python_test(compat_blog compat/library_test.py TIMEOUT 1800 LABEL long COST 130 ARGS Blog)
endif()
