postrider_test(sources_test UNITE LABEL unit
  SOURCES queue_position_test.cpp queue_property_test.cpp
          runtime_event_test.cpp runtime_property_test.cpp
          signature_property_test.cpp webhook_property_test.cpp
  LIBRARIES postrider_sources OpenSSL::Crypto)
