# The soak in small: does it run, does it find nothing; and would it. `./dev soak` is the long one.
set(options --seconds 15 --binary ${tested_usher} --out ${CMAKE_CURRENT_BINARY_DIR}/out)
if(USHER_ASAN)
  list(APPEND options --asan)
endif()
usher_python_test(soak_smoke run TIMEOUT 180 COST 400 ARGS ${options})
set_tests_properties(soak_smoke PROPERTIES PROCESSORS 4)
usher_python_test(soak_judge judge_test.py TIMEOUT 60)
