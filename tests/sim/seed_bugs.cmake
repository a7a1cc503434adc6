# Joins SOURCES into OUTPUT, with the bugs that the file BUGS lists. They are switched on by name
# (shop/seeded_bug.hpp).
cmake_minimum_required(VERSION 4.4)

set(code "#include \"tests/sim/shop/seeded_bug.hpp\"\n")
foreach(source IN LISTS SOURCES)
  file(READ ${source} text)
  if(source MATCHES "/domain/tickets/")  # both folders have a private accept()
    string(REPLACE "accept(" "accept_for_ticket(" text "${text}")
  endif()
  string(APPEND code "#line 1 \"${source}\"\n${text}")
endforeach()

# Replaces `right`, which must occur exactly once. In `wrong`, RIGHT stands for that text, and BUG
# is true while the bug is switched on.
function(seed name right wrong)
  string(FIND "${code}" "${right}" first)
  string(FIND "${code}" "${right}" last REVERSE)
  if(first EQUAL -1 OR NOT first EQUAL last)
    message(FATAL_ERROR "The seeded bug ${name} no longer applies. Update it in "
                        "${BUGS}: `${right}` must occur exactly once.")
  endif()
  string(REPLACE BUG "(usher::sim::shop::seeded_bug == \"${name}\")" wrong "${wrong}")
  string(REPLACE RIGHT "${right}" wrong "${wrong}")
  string(REPLACE "${right}" "${wrong}" code "${code}")
  set(code "${code}" PARENT_SCOPE)
endfunction()

include(${BUGS})
file(WRITE ${OUTPUT} "${code}")
