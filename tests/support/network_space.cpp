#include "tests/support/network_space.hpp"

#include "tests/support/shell.hpp"

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

#include <atomic>
#include <stdexcept>
#include <utility>

namespace postrider::testing {

namespace {

void run(const std::string& command) {
  const auto done = shell(command);
  if (done.code != 0)
    throw std::runtime_error{command + ": " + done.output};
}

int open_network(const std::string& file) {
  const int out = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (out < 0)
    throw std::runtime_error{"no network " + file};
  return out;
}

void enter(int network) {
  if (::setns(network, CLONE_NEWNET) != 0)
    throw std::runtime_error{"no way into a network"};
}

} // namespace

network_space::network_space(std::string name) : name_{std::move(name)} {
  run("ip netns add " + name_ + " && ip -n " + name_ + " link set lo up");
}

network_space::~network_space() {
  shell("ip netns del " + name_);
}

std::string network_space::refusal() {
  if (::geteuid() != 0)
    return "network namespaces need root";
  const auto name = "postrider-try" + std::to_string(::getpid());
  // Some containers allow creating a namespace but not entering or wiring it.
  const auto tried =
      shell("(ip netns add " + name + " && ip -n " + name
            + " link set lo up && ip -n " + name
            + " link add name probe0 type veth peer name probe1)");
  shell("ip netns del " + name);
  return tried.code == 0 ? "" : "no network namespaces here: " + tried.output;
}

int network_space::fresh_number() {
  static std::atomic<int> count{0};
  return ::getpid() % 60'000 * 4 + count++ % 4;
}

void network_space::inside(const std::function<void()>& what) const {
  // On this thread: a server that it starts ends with the thread.
  const int home = open_network("/proc/thread-self/ns/net");
  const int there = open_network("/run/netns/" + name_);
  enter(there);
  try {
    what();
  } catch (...) {
    enter(home);
    throw;
  }
  enter(home);
  ::close(there);
  ::close(home);
}

void network_space::ip(const std::string& arguments) const {
  run("ip -n " + name_ + " " + arguments);
}

} // namespace postrider::testing
