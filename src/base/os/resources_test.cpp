#include "base/os/resources.h"

#include <fstream>
#include <map>

#include <gtest/gtest.h>

#include "base/os/test_files.h"

namespace zkp::base {
namespace {

#if !defined(_WIN32)
Resources limit_16_cores(const char* groups, std::map<std::string, std::string> files) {
  const TemporaryFolder root;
  files["../../../proc/self/cgroup"] = groups;
  for (const auto& [name, content] : files) {
    const auto file = (root.path() / "sys/fs/cgroup" / name).lexically_normal();
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file) << content << "\n";
  }
  return within_cgroups({16, 9000}, root.path());
}

TEST(Resources, TheLowestLimitOfAGroupAndItsParentsCounts) {
  EXPECT_EQ(limit_16_cores("0::/a/b:c", {{"a/cpu.max", "250000 100000"},
                                         {"a/memory.max", "5000"},
                                         {"a/b:c/cpu.max", "max 100000"},
                                         {"a/b:c/memory.max", "4000"},
                                         {"other/memory.max", "1"}}),
            (Resources{3, 4000}));
  EXPECT_EQ(limit_16_cores("0::/", {{"cpu.max", "100 100000"}, {"memory.max", "max"}}),
            (Resources{1, 9000}));
  EXPECT_EQ(limit_16_cores("", {}), (Resources{16, 9000}));
}

TEST(Resources, Version1InAContainer) {
  const char* const groups = "5:memory:/docker/1\n4:cpu,cpuacct:/docker/1\n0::/";
  EXPECT_EQ(limit_16_cores(groups, {{"cpu,cpuacct/cpu.cfs_quota_us", "200000"},
                                    {"cpu,cpuacct/cpu.cfs_period_us", "100000"},
                                    {"memory/memory.limit_in_bytes", "700"}}),
            (Resources{2, 700}));
  EXPECT_EQ(limit_16_cores(groups, {{"cpu,cpuacct/cpu.cfs_quota_us", "-1"},
                                    {"cpu,cpuacct/cpu.cfs_period_us", "100000"},
                                    {"memory/memory.limit_in_bytes", "9223372036854771712"}}),
            (Resources{16, 9000}));
}
#endif

}  // namespace
}  // namespace zkp::base
