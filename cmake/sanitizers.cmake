# Compiler flags of the asan and tsan presets.
if(USHER_ASAN)
  # CAF's headers trip -fsanitize=null.
  set(sanitizers -fsanitize=address,undefined -fno-sanitize=null -fno-sanitize-recover=undefined
      -fno-omit-frame-pointer)
  target_compile_options(usher_flags INTERFACE ${sanitizers})
  target_link_options(usher_flags INTERFACE ${sanitizers})
endif()

if(USHER_TSAN)
  target_compile_options(usher_flags INTERFACE -fsanitize=thread -fno-omit-frame-pointer)
  target_link_options(usher_flags INTERFACE -fsanitize=thread)
endif()
