# cmake -D FROM=build_folder -D TO=folder -P copy_servers.cmake
# Tests start these copies, so that linking the servers again does not disturb a test run.
cmake_minimum_required(VERSION 4.4)

file(MAKE_DIRECTORY ${TO})
file(LOCK ${TO} DIRECTORY)
foreach(name usher usher-blog usher_next libusher_raft.so)
  if(EXISTS ${FROM}/${name} AND ${FROM}/${name} IS_NEWER_THAN ${TO}/${name})
    # Renaming is atomic, and another test run may be using the old copy.
    file(COPY_FILE ${FROM}/${name} ${TO}/${name}.new)
    file(RENAME ${TO}/${name}.new ${TO}/${name})
  endif()
endforeach()
