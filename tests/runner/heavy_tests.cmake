# Read by CTest after test discovery. These tests check latency bounds or start
# six or more nodes, so they take several of the job slots.
set(heavy
  "Fairness[.](ASick|Many|ASteady)" "HealthCases[.](ATenantHasNoMore|ATarpitFarm)"
  "DatabaseCases[.]SlowReceivers" "ExactBytes[.]OfDeep" "Retry[.]RetryAfter"
  "OrderFaults[.]OfAFailingHead" "Membership[.]IsFair" "NodePause[.]Around"
  "SeededDefects[.]" "DeliveryCrash[.]" "AcceptCrash[.]" "ActorFailure[.]Loses")
list(JOIN heavy "|" heavy)
foreach(test IN LISTS e2e_test_TESTS faults_test_TESTS)
  if(test MATCHES "^(${heavy})")
    set_tests_properties("${test}" PROPERTIES PROCESSORS 3)
  elseif(test MATCHES "^NodeKill[.]")
    set_tests_properties("${test}" PROPERTIES PROCESSORS 2 COST 100)
  endif()
endforeach()
