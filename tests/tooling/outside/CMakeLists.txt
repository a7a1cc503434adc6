# An application outside Usher's source tree. The tests copy the blog to examples/blog beside it.
cmake_minimum_required(VERSION 3.25)
project(outside LANGUAGES CXX)

if(USHER_GIT_URL)
  include(FetchContent)
  FetchContent_Declare(usher GIT_REPOSITORY ${USHER_GIT_URL} GIT_TAG main)
  FetchContent_MakeAvailable(usher)
else()
  find_package(usher REQUIRED)
endif()

file(GLOB_RECURSE sources examples/blog/*.cpp)
add_executable(blog ${sources})
target_include_directories(blog PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(blog PRIVATE USHER_BLOG_PAGE="${PROJECT_SOURCE_DIR}/examples/blog/page")
target_link_libraries(blog PRIVATE usher::usher)
usher_enable_cluster(blog)
set_target_properties(blog PROPERTIES UNITY_BUILD ON)

# The blog's own CMakeLists.txt must configure unchanged, too.
add_subdirectory(examples/blog EXCLUDE_FROM_ALL)
