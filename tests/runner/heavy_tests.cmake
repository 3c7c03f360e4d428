# Read by CTest after test discovery. These tests check latency bounds or start
# six or more nodes, so on two cores only one small test runs beside them.
set(heavy
  "Fairness[.](ASick|Many|ASteady)" "HealthCases[.](ATenantHasNoMore|ATarpitFarm)"
  "DatabaseCases[.]SlowReceivers" "ExactBytes[.]OfDeep" "Retry[.]RetryAfter"
  "OrderFaults[.]OfAFailingHead" "Membership[.]IsFair" "NodePause[.]Around"
  "SeededDefects[.]" "DeliveryCrash[.]" "AcceptCrash[.]" "ActorFailure[.]Loses")
list(JOIN heavy "|" heavy)
foreach(test IN LISTS e2e_test_TESTS e2e_test_HTTP2_TESTS faults_test_TESTS)
  if(test MATCHES "^(http2[.])?(${heavy})")
    set_tests_properties("${test}" PROPERTIES PROCESSORS 9 COST 1000)
  elseif(test MATCHES "^NodeKill[.]")
    set_tests_properties("${test}" PROPERTIES PROCESSORS 6 COST 900)
  endif()
endforeach()
