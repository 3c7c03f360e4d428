# Does not link postrider_cli, which is slow to build.
postrider_test(cli_test UNITE LABEL unit
  SOURCES delivery_ledger_test.cpp
    ${CMAKE_SOURCE_DIR}/cli/dev/delivery_ledger.cpp
  LIBRARIES postrider_bench)

postrider_test(program_test UNITE LABEL e2e
  SOURCES check_config_test.cpp command_line_test.cpp command_reach_test.cpp
          receiver_test.cpp serve_test.cpp ../node/embedded_postgres_test.cpp
          ../node/service_unit_test.cpp
  LIBRARIES postrider_cli postrider_test_support postrider_test_postgres
    fmt::fmt)
add_dependencies(program_test postrider)

postrider_test(client_test UNITE LABEL e2e
  SOURCES client_commands_test.cpp dead_letter_commands_test.cpp
          drain_command_test.cpp first_key_test.cpp key_rotation_test.cpp
          replay_commands_test.cpp
          send_listen_test.cpp tools_test.cpp
  LIBRARIES postrider_cli postrider_e2e_support fmt::fmt)
add_dependencies(client_test postrider)
