#include "store/queue/lock_file.hpp"

#include <fmt/core.h>

#include <array>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace postrider::store {

namespace {

bool is_unlocked_file(const char* path) {
  const int file = ::open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (file < 0)
    return false;
  struct stat status {};
  // A living owner may have deleted and closed it since it was opened here.
  const bool unlocked = ::flock(file, LOCK_SH | LOCK_NB) == 0
                        && ::fstat(file, &status) == 0 && status.st_nlink > 0;
  ::close(file);
  return unlocked;
}

void delete_old_lock_files(const std::string& folder) {
  namespace fs = std::filesystem;
  const auto old = fs::file_time_type::clock::now() - std::chrono::hours{1};
  std::error_code failed;
  for (fs::directory_iterator at{folder, failed}, end; !failed && at != end;
       at.increment(failed)) {
    std::error_code gone;
    if (at->last_write_time(gone) < old && is_unlocked_file(at->path().c_str()))
      fs::remove(at->path(), gone);
  }
}

/// Empty if there is none that only this user can write to.
std::string find_lock_folder() {
  for (const char* base :
       std::array<const char*, 4>{std::getenv("RUNTIME_DIRECTORY"),
                                  std::getenv("TMPDIR"), "/tmp", "/dev/shm"}) {
    if (base == nullptr || *base != '/')
      continue;
    auto folder = fmt::format("{}/postrider-locks-{}", base, ::geteuid());
    ::mkdir(folder.c_str(), 0700);
    struct stat status {};
    if (::lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode)
        && status.st_uid == ::geteuid() && (status.st_mode & 077) == 0
        && ::access(folder.c_str(), W_OK) == 0)
      return folder;
  }
  return {};
}

std::string lock_path(const std::string& folder, std::int64_t key) {
  return fmt::format("{}/{:016x}", folder, static_cast<std::uint64_t>(key));
}

} // namespace

lock_file::lock_file(std::int64_t key) {
  const auto folder = find_lock_folder();
  if (folder.empty())
    return;
  delete_old_lock_files(folder);
  path_ = lock_path(folder, key);
  file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (file_ >= 0 && ::flock(file_, LOCK_EX | LOCK_NB) != 0)
    ::unlink(path_.c_str());
}

lock_file::~lock_file() {
  if (file_ < 0)
    return;
  ::unlink(path_.c_str());
  ::close(file_);
}

void lock_file::touch() const {
  if (file_ >= 0)
    ::futimens(file_, nullptr);
}

bool lock_file::is_abandoned(std::int64_t key) {
  const auto folder = find_lock_folder();
  return !folder.empty() && is_unlocked_file(lock_path(folder, key).c_str());
}

} // namespace postrider::store
