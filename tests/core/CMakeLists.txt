find_library(RAPIDCHECK_LIBRARY rapidcheck REQUIRED)
find_package(CURL REQUIRED)
postrider_test(core_test UNITE LABEL unit
  SOURCES
    access_test.cpp
    address_test.cpp
    attempt_test.cpp
    base64_test.cpp
    classification_test.cpp
    clock_skew_test.cpp
    constant_time_test.cpp
    decimal_test.cpp
    ed25519_test.cpp
    fair_share_test.cpp
    lease_spread_test.cpp
    header_lines_test.cpp
    header_test.cpp
    health_property_test.cpp
    health_test.cpp
    json_tree_test.cpp
    late_watch_test.cpp
    lines_property_test.cpp
    lines_test.cpp
    metering_test.cpp
    our_side_test.cpp
    outage_test.cpp
    portable_pattern_test.cpp
    public_id_test.cpp
    read_window_bytes_test.cpp
    read_window_handover_test.cpp
    read_window_history.cpp
    read_window_history_drivers.cpp
    read_window_history_test.cpp
    read_window_leap_test.cpp
    read_window_share_test.cpp
    read_window_test.cpp
    receiver_auth_test.cpp
    redaction_test.cpp
    restarts_test.cpp
    retention_test.cpp
    retry_after_test.cpp
    retry_statuses_test.cpp
    retry_test.cpp
    retry_text_test.cpp
    secret_box_test.cpp
    settlement_test.cpp
    signature_scheme_test.cpp
    signature_test.cpp
    spread_test.cpp
    suspects_test.cpp
    tenant_limits_test.cpp
    token_bucket_test.cpp
    url_agreement_test.cpp
    url_test.cpp
    uuid_test.cpp
    wire_test.cpp withdrawal_test.cpp tally_test.cpp
    daily_intake_test.cpp intake_limits_test.cpp turns_test.cpp
    health/circuit_test.cpp health/concurrency_limit_test.cpp
    health/ramp_test.cpp ordering/retry_share_test.cpp
  LIBRARIES postrider_core ${RE2_LIBRARY} ${RAPIDCHECK_LIBRARY} CURL::libcurl)
# Thousands of random histories: worth the optimizer's time.
set_source_files_properties(read_window_history.cpp
  read_window_history_drivers.cpp read_window_history_test.cpp
  PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON)
