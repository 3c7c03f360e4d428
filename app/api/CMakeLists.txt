add_library(postrider_api STATIC
  access_body.cpp admin.cpp api.cpp attempt_routes.cpp auth.cpp call.cpp
  begin_operation.cpp config_routes.cpp cursor.cpp
  dead_letter_filter.cpp dead_letter_routes.cpp delivery_routes.cpp
  endpoint_answer.cpp endpoint_body.cpp endpoint_fields.cpp endpoint_routes.cpp endpoints/lag.cpp etag.cpp
  event_body.cpp event_name.cpp event_routes.cpp event_type_body.cpp
  event_type_routes.cpp faults.cpp fingerprint.cpp header_body.cpp
  health_body.cpp health_routes.cpp
  daily_bytes.cpp
  ingest_answers.cpp intake.cpp json_parts.cpp json_place.cpp json_tame.cpp
  json_text.cpp json_writer.cpp judged_ingest.cpp key_directory.cpp
  key_routes.cpp list.cpp
  media.cpp meters.cpp missing.cpp names.cpp node_routes.cpp
  object_body.cpp
  object_reader.cpp operation_routes.cpp patch_endpoint.cpp
  openapi/components.cpp openapi/config_operations.cpp
  openapi/dead_letter_operations.cpp openapi/delivery_operations.cpp
  openapi/document.cpp openapi/endpoint_operations.cpp
  openapi/event_bodies.cpp openapi/event_type_operations.cpp openapi/event_operations.cpp openapi/key_operations.cpp
  openapi/node_operations.cpp openapi/operations.cpp openapi/replay_operations.cpp
  openapi/sample_operations.cpp openapi/shape.cpp openapi/stats_operations.cpp openapi/tenant_operations.cpp
  post_batch.cpp post_event.cpp
  audit_routes.cpp problem.cpp query.cpp repeats.cpp replay_body.cpp
  request_id.cpp
  retry_answers.cpp retry_body.cpp rfc3339.cpp routes.cpp sample_routes.cpp
  schema_compiler.cpp
  schema_formats.cpp schema_keywords.cpp schema_parts.cpp secret_body.cpp
  secret_routes.cpp stats_routes.cpp status_filter.cpp stranger_watch.cpp
  target_url.cpp
  tenancy.cpp tenant_routes.cpp trail.cpp type_directory.cpp utf8.cpp views.cpp
  wait_for_outcome.cpp waiting_room.cpp
  openapi/audit_operations.cpp
  svix/app_routes.cpp svix/attempt_routes.cpp svix/endpoint_body.cpp
  svix/endpoint_routes.cpp svix/message_routes.cpp svix/parts.cpp
  svix/recovery_routes.cpp svix/secret_routes.cpp svix/views.cpp)
target_link_libraries(postrider_api
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
         postrider_config
  PRIVATE PkgConfig::SIMDJSON)
postrider_precompile(postrider_api LIKE postrider_core)
postrider_unite(postrider_api)
