# Read by CTest after every other folder. Gives the label `timed` to the tests
# that have a tight bound on wall-clock time. tests/run runs them last, one for
# each core. Each word is the start of a name; scripts named *_timing need none.
set(timed
  # Unit tests
  egress_test/ net_client_test/ net_server_test/
  # Database tests
  Plans.FindWhatIsDue api_catalog_keys.ExpireByThemselves
  api_catalog_keys.ThatWereDeletedElsewhere
  # End-to-end tests
  Crash.KillingANodeInMidFlight DatabaseCases.SlowReceivers ExactBytes.OfDeepAndLong
  Fairness.ASickEndpoint Fairness.ASteadyFlow Fairness.ATenantThatAsksMuch
  Fairness.Many Health.AnEndpointsRateIsNeverExceeded HealthCases.ATarpitFarm
  HealthCases.ATenantHasNoMore LateCommit.ARowThatAppearsBehindTheCursor
  Retry.RetryAfterPushes Wait.EndsWithTheLastDelivery Wait.SaysHowThingsStand
  # Fault tests
  GracefulStop. LongTransaction.NeitherStopsNorSlows Membership.GrowsAndShrinks
  Membership.IsFair NodeKill. NodePause.Around NodePause.OfALoopOrADispatcher
  OrderFaults.OfAFailingHead RollingRestart. SeededDefects. VanishedServer.
  # Scripts
  lifecycle.late_commit lifecycle.transitions
  # Load tests
  BenchSkew.MeasuresTheOthers)
list(JOIN timed "|" timed)
string(REPLACE "." "[.]" timed "${timed}")

foreach(test IN LISTS all_tests)
  if(test MATCHES "^(http2[.])?(${timed})|_timing$")
    set_tests_properties("${test}" PROPERTIES LABELS timed PROCESSORS 6)
  elseif(test MATCHES "^(DeliveryCrash[.]|AcceptCrash[.]|ActorFailure[.]Loses)")
    # These have no bound, but start six or more nodes.
    set_tests_properties("${test}" PROPERTIES PROCESSORS 6 COST 1000)
  endif()
endforeach()
