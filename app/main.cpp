#include "cli/command.hpp"

int main(int argc, char** argv) {
  return postrider::app::run_command_line(argc, argv);
}
