#pragma once

#include <string>
#include <string_view>

/// Where the tests find files. Only paths.cpp is compiled with absolute paths,
/// so that ccache shares all other objects between checkouts.
namespace postrider::testing {

/// A file of the checkout.
std::string source_path(std::string_view relative = {});

/// A file of this build.
std::string build_path(std::string_view relative);

/// A file of the build without sanitizers, which change time and memory use.
std::string plain_build_path(std::string_view relative);

/// The program `postrider` of this build.
const std::string& postrider_binary();

/// A program in build/tools, on the PATH or in /usr/sbin. Empty if there is
/// none.
std::string tool_path(std::string_view name);

} // namespace postrider::testing
