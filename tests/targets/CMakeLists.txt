postrider_test(targets_test UNITE LABEL unit
  SOURCES wire_test.cpp
  LIBRARIES postrider_targets)
