# The second application: what it links says what an application needs. It links nothing of the shop.
add_library(usher_blog STATIC blog.cpp moderator.cpp node.cpp queries.cpp routes.cpp model/blog.cpp)
target_link_libraries(usher_blog PUBLIC usher_service dep_json dep_crypto)
usher_unity(usher_blog)

add_executable(usher-blog main.cpp)
target_link_libraries(usher-blog PRIVATE usher_blog dep_cli)
target_compile_definitions(usher-blog PRIVATE USHER_BLOG_PAGE="${CMAKE_CURRENT_SOURCE_DIR}/page")
usher_optimise(-Og usher_blog usher-blog)
