#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace postrider {

/// Divides `amount` by max-min fairness: nobody gets more than it has `wanted`
/// while another gets less than both its own wish and that one's part. What
/// nobody wants is spread evenly. Odd units go to those from index `first` on.
std::vector<int> divide_fairly(int amount, const std::vector<int>& wanted,
                               std::size_t first);

/// The first node to get an odd unit of this tenant's, on every node alike.
std::size_t first_node_of(std::string_view tenant);

/// A node's part of a tenant's limit when none asks for more.
int even_part(int amount, int nodes, int rank, std::string_view tenant);

} // namespace postrider
