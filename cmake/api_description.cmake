# Compiles docs/openapi.yaml into the server, as it is and as a page for people.
set(description ${PROJECT_SOURCE_DIR}/docs/openapi.yaml)
file(READ ${description} OPENAPI_YAML)
configure_file(cmake/openapi_yaml.cpp.in ${PROJECT_BINARY_DIR}/openapi_yaml.cpp @ONLY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${description})

add_executable(write_api_page ${PROJECT_BINARY_DIR}/openapi_yaml.cpp)
target_link_libraries(write_api_page PRIVATE usher_api_page)  # which has main()
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/api_page_html.cpp
                   COMMAND write_api_page ${PROJECT_BINARY_DIR}/api_page_html.cpp
                   DEPENDS write_api_page VERBATIM)

target_sources(usher_http PRIVATE ${PROJECT_BINARY_DIR}/openapi_yaml.cpp
                                  ${PROJECT_BINARY_DIR}/api_page_html.cpp)
