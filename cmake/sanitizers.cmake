# Compiler flags of the asan and tsan presets.
if(USHER_ASAN)
  # CAF's headers trip -fsanitize=null.
  set(sanitizers -fsanitize=address,undefined -fno-sanitize=null -fno-sanitize-recover=undefined
      -fno-omit-frame-pointer)
  target_compile_options(usher_flags INTERFACE ${sanitizers})
  target_link_options(usher_flags INTERFACE ${sanitizers})

  add_library(sanitizer_hooks OBJECT ${PROJECT_SOURCE_DIR}/cmake/sanitizer_hooks.cpp)
  target_compile_definitions(sanitizer_hooks PRIVATE
                             USHER_REPORT_FOLDER="${PROJECT_BINARY_DIR}/sanitizer-reports")
  target_link_libraries(usher_flags INTERFACE $<BUILD_INTERFACE:$<TARGET_OBJECTS:sanitizer_hooks>>)
endif()

if(USHER_TSAN)
  target_compile_options(usher_flags INTERFACE -fsanitize=thread -fno-omit-frame-pointer)
  target_link_options(usher_flags INTERFACE -fsanitize=thread)
endif()
