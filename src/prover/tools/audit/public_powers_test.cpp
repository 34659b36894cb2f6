#include "prover/tools/audit/public_powers.h"

#include <gmock/gmock.h>

#include "prover/tools/trusted_setup/testing.h"

namespace zkp::prover::tools::audit::public_powers_test {
namespace {

// The public files are too large for a test, so the text "abc" stands in for those of the power 9.
// Its hashes are those of RFC 7693 and FIPS 180-2.
constexpr std::string_view kBlake2b[] = {
    "",
    "ba80a53f981c4d0d6a2797b69f12f6e94c212f14685ac4b74b12bb6fdbffa2d1"
    "7d87c5392aab792dc252d5de4533cc9518d38aa8dbf1925ab92386edd4009923"};
constexpr std::string_view kSha256[] = {
    "", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"};

Report report_on(const std::string& name, std::string_view content, PublicCeremony ceremony) {
  ceremony.first_power = 8;
  ceremony.hashes = ceremony.hashes[0].size() == kBlake2b[1].size() ? kBlake2b : kSha256;
  Report report;
  EXPECT_TRUE(audit_public_origin({name, base::as_bytes(content)}, {9, 28},
                                  trusted_setup::test_options(), report, {&ceremony, 1})
                  .ok());
  return report;
}

TEST(PublicPowers, AreKnownByTheirHashAndNotByTheirName) {
  for (const PublicCeremony& known : public_ceremonies()) {
    const std::string name = known.file_prefix + std::string("_09.ptau");
    const Report renamed = report_on("pot.ptau", "abc", known);
    EXPECT_THAT(renamed.public_powers, ::testing::StartsWith(name));
    EXPECT_TRUE(renamed.findings.empty() && renamed.not_checked.empty());

    const Report imitation = report_on("build/" + name, "abd", known);
    EXPECT_EQ(imitation.public_powers, "");
    EXPECT_EQ(imitation.findings.at(0).kind, "not_the_public_file");
    EXPECT_TRUE(report_on("pot.ptau", "abd", known).findings.empty());
  }
}

}  // namespace
}  // namespace zkp::prover::tools::audit::public_powers_test
