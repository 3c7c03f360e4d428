# Tests with Citus clusters of their own. Only `tests/run --citus` runs them.
postrider_test(citus_test UNITE LABEL citus
  SOURCES
    cluster.cpp
    commit_delay.cpp
    faults_test.cpp
    late_commit_test.cpp
    migration_test.cpp
  LIBRARIES postrider_fault_bench postrider_store PkgConfig::PQXX PkgConfig::PQ)
