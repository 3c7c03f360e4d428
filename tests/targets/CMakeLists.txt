postrider_test(targets_test UNITE LABEL unit
  SOURCES classification_test.cpp dispatcher_test.cpp endpoint_rules_test.cpp
          retry_statuses_test.cpp
          settlement_test.cpp wire_test.cpp
  LIBRARIES postrider_targets ${RAPIDCHECK_LIBRARY})
postrider_test(brokers_test UNITE LABEL unit
  SOURCES kafka_sender_test.cpp sqs_request_test.cpp stream_key_test.cpp
  LIBRARIES postrider_targets PkgConfig::RDKAFKA)
