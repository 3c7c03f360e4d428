# The library `fuzzed` for fuzzing: copies of the sources that parse untrusted
# input, with coverage instrumentation.
set(sanitizers address,undefined)
set(CMAKE_CXX_FLAGS "-O1 -g1 -fno-omit-frame-pointer -fsanitize=fuzzer-no-link")

set(sources
  api/common/cursor.cpp
  api/common/header_body.cpp
  api/common/names.cpp
  api/common/object_reader.cpp
  api/common/rfc3339.cpp
  api/events/cloud_event_body.cpp
  api/events/event_body.cpp
  api/openapi/shape.cpp
  api/svix/openapi_import.cpp
  bench/load/receiver/arrival_ledger.cpp
  bench/load/receiver/arrival_pace.cpp
  bench/load/receiver/dns_reply.cpp
  bench/load/scenarios/https/access_log.cpp
  bench/load/report/log_histogram.cpp
  cli/client/json_text.cpp
  cli/import/cell_values.cpp
  cli/import/file_columns.cpp
  config/nearest.cpp
  config/toml_limits.cpp
  config/tracing.cpp
  core/amqp_options.cpp
  core/attempt.cpp
  core/cloud_event.cpp
  core/crypto/base64.cpp
  core/crypto/ca_bundle.cpp
  core/crypto/header_signature.cpp
  core/crypto/ecdsa.cpp
  core/crypto/hmac.cpp
  core/crypto/pem.cpp
  core/crypto/redaction.cpp
  core/crypto/signature.cpp
  core/crypto/signature_options.cpp
  core/crypto/signature_pattern.cpp
  core/crypto/signature_scheme.cpp
  core/destination.cpp
  core/event_key.cpp
  core/filter/cidr.cpp
  core/filter/conditions.cpp
  core/filter/filter.cpp
  core/filter/predicate.cpp
  core/filter/value_list.cpp
  core/health/health.cpp
  core/http/address.cpp
  core/http/address_guard.cpp
  core/http/client_address.cpp
  core/http/header.cpp
  core/http/header_lines.cpp
  core/http/header_names.cpp
  core/http/header_text.cpp
  core/http/http_date.cpp
  core/http/no_proxy.cpp
  core/http/receiver_auth.cpp
  core/http/redirect.cpp
  core/http/url.cpp
  core/http/url_credentials.cpp
  core/json/faults.cpp
  core/json/json_index.cpp
  core/json/json_parts.cpp
  core/json/json_place.cpp
  core/json/json_pointer.cpp
  core/json/json_scan.cpp
  core/json/json_tame.cpp
  core/json/json_text.cpp
  core/json/json_tree.cpp
  core/json/json_writer.cpp
  core/names.cpp
  core/notifications/link.cpp
  core/notifications/mailbox.cpp
  core/notifications/mime.cpp
  core/payload_lifetime.cpp
  core/portal/setting_values.cpp
  core/public_id.cpp
  core/schedule.cpp
  core/text/csv_reader.cpp
  core/text/escapes.cpp
  core/text/row_reader.cpp
  core/text/text_decoder.cpp
  core/text_encoding.cpp
  core/timestamp.cpp
  core/tracing/otlp_response.cpp
  core/tracing/trace_context.cpp
  core/utf8.cpp
  core/uuid.cpp
  core/retry/duration.cpp
  core/retry/retry.cpp
  core/retry/retry_after.cpp
  core/retry/retry_statuses.cpp
  core/retry/retry_text.cpp
  net/client/http1/chunked_body.cpp
  net/client/http2/response.cpp
  net/client/http1/response_framing.cpp
  net/client/response_head.cpp
  net/client/response_reader.cpp
  net/client/response_text.cpp
  net/client/oauth/token_answer.cpp
  net/client/http1/request_head.cpp
  net/client/proxy_refusal.cpp
  net/client/tunnel.cpp
  net/server/chunk_rules.cpp
  net/server/head_rules.cpp
  net/server/request_reader.cpp
  sources/outbox/envelopes.cpp
  sources/outbox/row_event.cpp
  sources/outbox/row_headers.cpp
  sources/webhook/adyen.cpp
  sources/webhook/body_fields.cpp
  sources/webhook/credentials.cpp
  sources/webhook/described_signature.cpp
  sources/webhook/form.cpp
  sources/webhook/header_values.cpp
  sources/webhook/identity.cpp
  sources/webhook/keys.cpp
  sources/webhook/reply.cpp
  sources/webhook/twilio.cpp
  sources/webhook/verify.cpp
  sources/webhook/webhook_event.cpp
  store/pg/dialect.cpp
  store/citus/script.cpp
  store/sources/mysql/mysql_url.cpp
  store/sources/replication/pgoutput.cpp
  targets/format.cpp
  targets/rabbitmq/delivery_reader.cpp
  targets/rabbitmq/field_table.cpp
  targets/rabbitmq/frame_reader.cpp
  targets/sqs/aws_keys.cpp)
list(TRANSFORM sources PREPEND "${CMAKE_SOURCE_DIR}/")
find_package(ZLIB REQUIRED)
file(GLOB whole_folders CONFIGURE_DEPENDS
  "${CMAKE_SOURCE_DIR}/core/template/*.cpp"
  "${CMAKE_SOURCE_DIR}/core/schema/*.cpp" "${CMAKE_SOURCE_DIR}/ingest/schema/*.cpp")
add_library(fuzzed STATIC ${sources} ${whole_folders})
target_include_directories(fuzzed PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_options(fuzzed PUBLIC
  -fsanitize=${sanitizers} -fno-sanitize-recover=all)
target_link_libraries(fuzzed PUBLIC Boost::headers Boost::url OpenSSL::Crypto
  PkgConfig::IDN2 PkgConfig::SIMDJSON nlohmann_json::nlohmann_json ${RE2_LIBRARY}
  ${ICU_LIBRARY} ZLIB::ZLIB fmt::fmt)
target_link_options(fuzzed PUBLIC -fsanitize=${sanitizers})
# Its function `decimal` would hide the class of that name.
set_source_files_properties("${CMAKE_SOURCE_DIR}/api/openapi/shape.cpp"
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
postrider_unite(fuzzed)
postrider_precompile(fuzzed)

find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()
