postrider_test(net_client_test UNITE LABEL unit SHARDS 4
  SOURCES
    dns_cache_test.cpp endpoint_ca_test.cpp late_authentication_test.cpp
    http2_bodies_test.cpp http2_faults_test.cpp
    http2_streams_test.cpp http_client_access_test.cpp
    http_client_deadline_test.cpp http_client_isolation_test.cpp
    http_client_cases_test.cpp http_client_dns_test.cpp
    http_client_guard_test.cpp
    http_client_pool_test.cpp http_client_proxy_test.cpp http_client_settings_test.cpp
    http_client_shortage_test.cpp http_client_move_test.cpp
    header_case_test.cpp resolving_proxy_test.cpp search_domains_test.cpp
    http_client_test.cpp
    http_client_tls_test.cpp response_reader_test.cpp tls_resumption_test.cpp
    idle_tls_limit_test.cpp tls_workers_test.cpp
  LIBRARIES postrider_net postrider_test_support)
# Left out: tests of bytes that frames cannot carry, of a receiver without TLS,
# or of as many connections as requests.
postrider_test_over_http2(net_client_test LABEL unit
  TESTS HttpClient.* HttpClientCases.* HttpClientDeadline.* HttpClientIdentity.*
    HttpClientPool.* HttpClientProxy.* HttpClientSettings.* HttpClientStall.*
    HttpClientTls.* HttpClientToken.* HttpClientMove.* HttpClientOwnCa.*
    IdleTlsLimit.*
  EXCEPT *Unasked* *OnceAByteHasCome *PeerSpeaksNoTls *AThousandAtOnce*
    *IsResetAtOnce HttpClientPool.NeverFailsOnAStaleConnection
    HttpClientMove.ADial* HttpClientMove.*TunnelToAName)

# In networks of its own.
postrider_test(egress_test LABEL unit SOURCES egress_test.cpp
  LIBRARIES postrider_net postrider_test_support)

postrider_test(net_server_test UNITE LABEL unit SHARDS 2
  SOURCES http_server_framing_test.cpp http_server_hostile_test.cpp
    body_budget_test.cpp http_server_test.cpp sink_test.cpp
  LIBRARIES postrider_net postrider_test_support)
