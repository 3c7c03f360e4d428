postrider_library(postrider_targets)
target_link_libraries(postrider_targets
  PUBLIC postrider_net
  PRIVATE fmt::fmt OpenSSL::Crypto PkgConfig::RABBITMQ PkgConfig::RDKAFKA)
postrider_precompile(postrider_targets LIKE postrider_core)
postrider_unite(postrider_targets)
