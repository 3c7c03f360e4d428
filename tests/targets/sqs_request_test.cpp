#include "targets/sqs/entry.hpp"
#include "targets/sqs/queue.hpp"
#include "targets/sqs/signature_v4.hpp"

#include <gtest/gtest.h>

namespace postrider::targets::sqs {
namespace {

// `post-vanilla` and `post-x-www-form-urlencoded` of AWS's SigV4 test suite.
TEST(SignatureV4, MatchesThePublishedExamples) {
  const signing_scope scope{"AKIDEXAMPLE",
                            "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY",
                            "us-east-1", "service"};
  const std::chrono::sys_seconds time{std::chrono::seconds{1'440'938'160}};
  const header host{"host", "example.amazonaws.com"};
  const header date{"x-amz-date", amz_date(time)};
  const header form{"content-type", "application/x-www-form-urlencoded"};
  const std::string start = "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/"
                            "us-east-1/service/aws4_request, SignedHeaders=";
  EXPECT_EQ(date.value, "20150830T123600Z");
  EXPECT_EQ(sign_post(scope, {host, date}, "", time),
            start
                + "host;x-amz-date, Signature=5da7c1a2acd57cee7505fc6676e4e544"
                  "621c30862966e37dddb68e92efbe5d6b");
  EXPECT_EQ(sign_post(scope, {form, host, date}, "Param1=value1", time),
            start
                + "content-type;host;x-amz-date, Signature=ff11897932ad3f4e8b1"
                  "8135d722051e5ac45fc38421b1da7b9d196a0fe09473a");
}

TEST(SqsQueue, TakesTheRegionFromAwsHostsOnly) {
  for (const auto& [host, region] :
       std::initializer_list<std::pair<std::string, std::string>>{
           {"sqs.eu-west-1.amazonaws.com", "eu-west-1"},
           {"sqs-fips.us-east-2.amazonaws.com", "us-east-2"},
           {"sqs.cn-north-1.amazonaws.com.cn", "cn-north-1"},
           {"sqs.eu-west-1.api.aws", "eu-west-1"},
           {"vpce-1-a.sqs.us-west-2.vpce.amazonaws.com", "us-west-2"},
           {"sqs.amazonaws.com", ""},
           {"sqs.eu-west-1.example.com", ""}}) {
    broker_settings settings;
    settings.servers.emplace_back().host = host;
    EXPECT_EQ(region_of(settings), region) << host;
    settings.target["region"] = "other-1";
    EXPECT_EQ(region_of(settings), "other-1") << host;
  }
}

TEST(SqsEntry, KeepsRepeatedHeadersAndCharactersThatSqsRefuses) {
  const message sent{
      {{"webhook-id", "dlv_1"}, {"a", "1"}, {"a", "2"}, {"b", "\xef\xbf\xbf"}},
      std::make_shared<const std::string>("text")};
  EXPECT_EQ(encode_entry(sent).json,
            R"({"Id":"dlv_1","MessageBody":"text","MessageAttributes":{)"
            R"("webhook-id":{"DataType":"String","StringValue":"dlv_1"},)"
            R"("a":{"DataType":"String","StringValue":"1"},)"
            R"("postrider-headers":{"DataType":"String","StringValue":)"
            R"("[[\"a\",\"2\"],[\"b\",\"\\uffff\"]]"}}})");
}

} // namespace
} // namespace postrider::targets::sqs
