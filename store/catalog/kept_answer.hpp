#pragma once

#include "core/http/header.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace postrider::store {

/// A call of the API that is made once however often it is sent.
struct call_key {
  std::string caller; ///< a tenant; empty: the platform
  std::string key;
  std::string fingerprint; ///< of what is asked for
};

struct kept_answer {
  /// So long a repeat gets it; then the key is free again.
  static constexpr std::chrono::hours lifetime{24};
  /// So many are kept, and a few more until somebody looks; above, the oldest
  /// go before their time.
  static constexpr int most = 1'000'000;
  /// A call that has not been answered for so long was lost with its node, and
  /// may be made again.
  static constexpr std::chrono::minutes patience{5};

  int status = 0;
  std::vector<header> headers;
  std::string body;
};

/// What is known of a call when it comes.
struct call_state {
  enum class verdict {
    begun,    ///< nothing: it is this one's to make
    running,  ///< another is at it
    other,    ///< another call came with this key
    answered, ///< see `answer`
    lost,     ///< answered, but with which words nobody can read any more
  } what = verdict::begun;
  kept_answer answer;
};

/// Whether a call with an Idempotency-Key is still to be made.
call_state begin_call(catalog& db, const call_key& call);
/// For its repeats.
void keep_answer(catalog& db, const call_key& call, const kept_answer& answer);
/// It came to nothing and may be made again.
void forget_call(catalog& db, const call_key& call);
/// Forgets the oldest of more than `most`, up to `chunk` of them.
/// `begin_call` does so now and then. If `tenant` has over a quarter of them,
/// its own go first.
void trim_answers(catalog& db, int most, int chunk,
                  const std::string& tenant = {});

} // namespace postrider::store
