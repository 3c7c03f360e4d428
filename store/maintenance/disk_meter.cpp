#include "store/maintenance/disk_meter.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/disk_facts.hpp"

#include <algorithm>

namespace postrider::store {

std::shared_ptr<const disk_facts> disk_meter::read(catalog& db) {
  auto known = claim() ? nullptr : latest();
  return known ? known : measure(db);
}

std::shared_ptr<const disk_facts> disk_meter::latest() const {
  const std::lock_guard lock{mutex_};
  return clock::now() - measured_ < std::chrono::minutes{15} ? facts_ : nullptr;
}

bool disk_meter::claim() {
  const std::lock_guard lock{mutex_};
  if (clock::now() < due_)
    return false;
  due_ = clock::now() + std::chrono::minutes{1};
  return true;
}

std::shared_ptr<const disk_facts> disk_meter::measure(catalog& db) {
  const auto begun = clock::now();
  auto found =
      std::make_shared<const disk_facts>(read_disk_facts(db.state().link));
  const std::lock_guard lock{mutex_};
  facts_ = found;
  measured_ = clock::now();
  due_ = measured_
         + std::min<clock::duration>(200 * (measured_ - begun),
                                     std::chrono::minutes{10});
  return found;
}

} // namespace postrider::store
