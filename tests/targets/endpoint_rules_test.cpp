#include "targets/http/endpoint_rules.hpp"

#include "core/profile.hpp"

#include <gtest/gtest.h>

namespace postrider::targets {
namespace {

using enum classification::action;

class EndpointRules : public ::testing::Test {
protected:
  void use_resilient() {
    const auto& fields = built_in_profiles().at("resilient");
    to_.retry_statuses = std::get<status_set>(
        parse_retry_statuses(fields.retry_statuses.value_or("")));
    to_.retry_any_error = fields.retry_any_error.value_or(false);
  }

  classification on_status(int status, std::vector<header> headers = {}) {
    attempt_result result;
    result.status = status;
    result.headers = std::move(headers);
    return classify_attempt({to_, row_, {}, probe_, in_round_}, result);
  }

  classification on_error(attempt_error error) {
    attempt_result result;
    result.error = error;
    return classify_attempt({to_, row_, {}}, result);
  }

  endpoint to_;
  delivery row_;
  bool probe_ = false;
  bool in_round_ = false;
};

TEST_F(EndpointRules, ResilientRetriesEveryStatusBut410AsAnOutage) {
  use_resilient();
  for (int status = 100; status <= 599; ++status) {
    if (status / 100 == 2 || status == 410)
      continue;
    const auto verdict = on_status(status);
    EXPECT_EQ(verdict.what, retry) << status;
    EXPECT_EQ(verdict.health, status == 429 ? health_effect::rate_limited
                                            : health_effect::transient);
  }
  EXPECT_EQ(on_status(410).reason, end_reason::gone);
  EXPECT_EQ(on_status(400, {{"webhook-delivery", "abort-message"}}).reason,
            end_reason::aborted);
  EXPECT_EQ(on_status(400, {{"webhook-delivery", "disable"}}).reason,
            end_reason::gone);
}

TEST_F(EndpointRules, NoErrorEndsADeliveryUnderResilient) {
  EXPECT_EQ(on_error(attempt_error::address_blocked).what, fail);
  use_resilient();
  for (int i = 0; i <= static_cast<int>(attempt_error::internal); ++i)
    EXPECT_NE(on_error(static_cast<attempt_error>(i)).what, fail) << i;
  EXPECT_EQ(on_error(attempt_error::address_blocked).health,
            health_effect::transient);
  EXPECT_EQ(on_error(attempt_error::template_failure).health,
            health_effect::none);
}

TEST_F(EndpointRules, ASuccessStatusWinsOverEveryOtherRule) {
  use_resilient();
  to_.success_statuses =
      std::get<status_set>(parse_success_statuses("302,410,500"));
  for (const int status : {204, 302, 410, 500}) {
    EXPECT_EQ(on_status(status).what, succeed) << status;
    EXPECT_EQ(on_status(status).health, health_effect::clears) << status;
  }
  EXPECT_EQ(on_status(301).what, retry);
}

TEST_F(EndpointRules, SuspectsThePayloadUnlessTheWholeEndpointIsMeant) {
  for (const int status : {302, 401, 403, 404, 503})
    EXPECT_EQ(on_status(status).payload, payload_fault::possible) << status;
  EXPECT_EQ(on_status(500).payload, payload_fault::likely);
  for (const auto& verdict :
       {on_status(410), on_status(429), on_status(503, {{"retry-after", "1"}}),
        on_error(attempt_error::timeout_response)})
    EXPECT_EQ(verdict.payload, payload_fault::no);
}

TEST_F(EndpointRules, ALegacyProfileLosesOnlyTheFirstProbeOfARoundTo401) {
  to_.profile = "relay";
  probe_ = true;
  EXPECT_FALSE(on_status(401).recoverable);
  in_round_ = true;
  EXPECT_TRUE(on_status(401).recoverable);
  EXPECT_FALSE(on_status(302).recoverable);
}

} // namespace
} // namespace postrider::targets
