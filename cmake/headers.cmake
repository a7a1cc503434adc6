# Installs the headers for applications and all that they include. It runs during `cmake --install`,
# with usher_source and usher_include_folder set (export.cmake).
cmake_policy(VERSION 4.4)

# docs/guides/your-own-application.md has the same list.
set(pending_headers
    actors/runtime/application.hpp
    actors/runtime/codec/plain_codec.hpp
    actors/runtime/codec/versioned.hpp
    actors/runtime/door.hpp
    actors/runtime/failures.hpp
    actors/runtime/hosting.hpp
    actors/runtime/messages.hpp
    actors/runtime/model/decision.hpp
    actors/runtime/model/reminder.hpp
    actors/runtime/model/vocabulary.hpp
    actors/runtime/outbox.hpp
    actors/runtime/projections/page_of_rows.hpp
    actors/runtime/projections/replay.hpp
    actors/runtime/queries/list_query.hpp
    actors/runtime/queries/log_tail.hpp
    actors/runtime/queries/remote_queries.hpp
    actors/runtime/runtime.hpp
    actors/runtime/runtime_node.hpp
    actors/runtime/tasks/task.hpp
    actors/runtime/tasks/task_group.hpp
    base/byte_id.hpp
    base/bytes.hpp
    base/hex.hpp
    base/log/log.hpp
    http/front/accept.hpp
    http/front/ascii.hpp
    http/front/bearer.hpp
    http/front/errors.hpp
    http/front/event_streams.hpp
    http/front/fields.hpp
    http/front/front.hpp
    http/front/json.hpp
    http/front/next_link.hpp
    http/front/open_routes.hpp
    http/front/public_event.hpp
    http/front/rate_limit.hpp
    http/front/router.hpp
    http/front/static_files.hpp
    http/front/stream_answer.hpp
    persistence/journal.hpp
    persistence/record_mark.hpp
    service/ask.hpp
    service/cluster.hpp
    service/cluster/cluster_feed.hpp
    service/cluster_routes.hpp
    service/error_codes.hpp
    service/offline.hpp
    service/refusals.hpp
    service/reply.hpp
    service/serving.hpp)

set(installed_headers "")
while(pending_headers)
  list(POP_FRONT pending_headers header)
  if(header IN_LIST installed_headers)
    continue()
  endif()
  list(APPEND installed_headers ${header})
  cmake_path(GET header PARENT_PATH folder)
  file(INSTALL "${usher_source}/${header}" DESTINATION "${usher_include_folder}/${folder}")

  # The project's includes, and only those, are in quotes and start at its root.
  file(READ "${usher_source}/${header}" text)
  string(REGEX MATCHALL "\n#include \"[^\"]+" included "${text}")
  list(TRANSFORM included REPLACE "\n#include \"" "")
  list(APPEND pending_headers ${included})
endwhile()
