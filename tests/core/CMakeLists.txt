find_library(RAPIDCHECK_LIBRARY rapidcheck REQUIRED)
find_package(CURL REQUIRED)
postrider_test(core_test UNITE LABEL unit SHARDS 4
  SOURCES
    access_test.cpp
    http/address_test.cpp
    attempt_test.cpp
    condition/diagnosis_test.cpp
    condition/missed_rules_test.cpp
    condition/customer_text_test.cpp
    notifications/smtp_reply_test.cpp
    notifications/wording_test.cpp
    event_outcome_test.cpp
    crypto/base64_test.cpp
    crypto/ca_bundle_test.cpp
    supervision/clock_skew_test.cpp
    supervision/connection_board_test.cpp
    crypto/constant_time_test.cpp
    schema/decimal_test.cpp
    crypto/ed25519_test.cpp
    supervision/fair_share_test.cpp
    supervision/lease_spread_test.cpp
    supervision/load_balancer_test.cpp
    supervision/lock_watch_test.cpp
    http/header_lines_test.cpp
    http/header_test.cpp
    http/redirect_test.cpp
    health/health_property_test.cpp
    health/health_test.cpp
    json/json_index_test.cpp
    json/json_scan_test.cpp
    json/json_tree_test.cpp
    ordering/batch_property_test.cpp
    ordering/batch_splitter_test.cpp
    ordering/group_lines_test.cpp
    ordering/endpoint_turns_test.cpp
    ordering/late_watch_test.cpp
    ordering/lines_property_test.cpp
    ordering/lines_test.cpp
    ordering/stream_rules_test.cpp
    metering_test.cpp
    health/our_side_test.cpp
    health/probe_rounds_test.cpp
    health/outage_test.cpp
    schema/portable_pattern_test.cpp
    public_id_test.cpp
    ordering/read_window_bytes_test.cpp
    ordering/read_window_handover_test.cpp
    ordering/read_window_leap_test.cpp
    ordering/read_window_share_test.cpp
    ordering/read_window_test.cpp
    http/no_proxy_test.cpp
    http/receiver_auth_test.cpp
    crypto/redaction_test.cpp
    limits/throttle_board_test.cpp
    supervision/restarts_test.cpp
    payload_lifetime_test.cpp
    retention_test.cpp
    retry/delivery_rules_test.cpp
    retry/retry_after_test.cpp
    retry/retry_test.cpp
    retry/retry_text_test.cpp
    crypto/secret_box_test.cpp
    crypto/signature_scheme_test.cpp
    crypto/signature_test.cpp
    retry/spread_test.cpp
    supervision/suspects_test.cpp
    limits/change_budget_test.cpp
    limits/cluster_shares_test.cpp
    limits/commit_pacer_test.cpp
    limits/replay_pace_test.cpp
    limits/request_memory_test.cpp
    limits/tenant_limits_test.cpp
    limits/tenant_workers_test.cpp
    limits/token_bucket_test.cpp
    http/url_agreement_test.cpp
    http/url_test.cpp
    tracing/tracing_test.cpp
    uuid_test.cpp
    endpoint_versions_test.cpp
    ordering/withdrawal_test.cpp tally_test.cpp
    limits/daily_intake_test.cpp limits/intake_limits_test.cpp limits/turns_test.cpp
    health/circuit_test.cpp health/concurrency_limit_test.cpp
    health/ramp_test.cpp ordering/retry_share_test.cpp
  LIBRARIES postrider_core postrider_test_support ${RE2_LIBRARY}
    ${RAPIDCHECK_LIBRARY} CURL::libcurl)

postrider_test(read_window_history_test UNITE LABEL simulation
  SOURCES
    ordering/read_window_history.cpp
    ordering/read_window_history_drivers.cpp
    ordering/read_window_history_test.cpp
  LIBRARIES postrider_core ${RAPIDCHECK_LIBRARY})
# Thousands of random histories: worth the optimizer's time.
target_compile_options(read_window_history_test PRIVATE -O2)
set_target_properties(read_window_history_test PROPERTIES
  DISABLE_PRECOMPILE_HEADERS ON)
