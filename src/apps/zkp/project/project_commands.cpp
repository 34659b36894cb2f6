// The commands `zkp init`, `build` and `test`.
#include <ranges>

#include <fmt/format.h>

#include "apps/zkp/project/builder.h"
#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/project/test_runner.h"
#include "apps/zkp/shared/commands.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "project/starter.h"

namespace zkp::apps {
namespace {

struct ProjectArguments {
  std::string folder = ".", filter;
  std::vector<std::string> circuits;
  bool is_locked = false;
};

base::Status init_project(const ProjectArguments& arguments,
                          const cli::Environment& /*environment*/) {
  ZKP_TRY(const auto paths, project::write_starter(arguments.folder));
  for (const auto& path : paths)
    cli::say_as_zkp(stdout, {"Wrote " + cli::printable(path.string())});
  cli::say_as_zkp(stdout,
                  {fmt::format("Next{}:\n  zkp test\n  zkp prove factors inputs/factors.json",
                               arguments.folder == "." ? "" : ", in that folder")});
  return {};
}

base::Result<std::vector<const project::ProjectCircuit*>> chosen_circuits(
    const project::Manifest& manifest, const std::vector<std::string>& names) {
  std::vector<const project::ProjectCircuit*> circuits;
  for (const std::string& name : names) {
    ZKP_TRY(circuits.emplace_back(), manifest.circuit_named(name));
  }
  for (const project::ProjectCircuit& circuit : manifest.circuits) {
    if (names.empty()) circuits.push_back(&circuit);
  }
  return circuits;
}

base::Status build_project(const ProjectArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto manifest, find_project());
  ZKP_TRY(const auto circuits, chosen_circuits(manifest, arguments.circuits));
  ZKP_TRY(auto builder,
          ProjectBuilder::begin(manifest, environment,
                                arguments.is_locked ? ProjectBuilder::LockUse::compare
                                                    : ProjectBuilder::LockUse::update));
  cli::Json built = cli::Json::object();
  for (const project::ProjectCircuit* circuit : circuits) {
    ZKP_CHECK(builder.build(*circuit));
    const project::BuiltFiles& files = circuit->built;
    ZKP_TRY(const auto r1cs, R1csFile::open(files.r1cs.string()));
    cli::say_as_zkp(stdout, {fmt::format("{} is up to date in {}, with {} constraints",
                                         circuit->name, cli::printable(files.folder.string()),
                                         cli::count_text(r1cs.header.constraint_count))});
    for (const auto& [name, path] : {std::pair("r1cs", files.r1cs),
                                     {"sym", files.sym},
                                     {"wasm", files.wasm},
                                     {"zkey", circuit->key()},
                                     {"verification_key", files.verification_key},
                                     {"contract", files.contract},
                                     {"types", files.types}}) {
      built[circuit->name][name] = path.string();
    }
    cli::report("circuits", built);
  }
  return {};
}

struct TestResults {
  void add(const std::string& circuit, const project::CircuitTest& test,
           const std::string& problem) {
    failed += problem.empty() ? 0U : 1U;
    all.push_back({{"circuit", circuit},
                   {"name", test.name},
                   {"place", test.place},
                   {"passed", problem.empty()}});
    if (!problem.empty()) all.back()["problem"] = problem;
    if (cli::has_report()) return;
    fmt::print(
        "{:<7}{}\n", problem.empty() ? "ok" : "FAILED",
        cli::printable(circuit + ": " + test.name + (problem.empty() ? "" : ", " + test.place)));
    for (const auto line : problem | std::views::split('\n'))
      fmt::print("{:<{}}{}\n", "", line.empty() ? 0 : 7, cli::printable(std::string_view(line)));
    std::fflush(stdout);
  }

  cli::Json all = cli::Json::array();
  std::size_t failed = 0;
};

base::Status test_circuit(const project::ProjectCircuit& circuit, const std::string& filter,
                          ProjectBuilder& builder, const cli::Environment& environment,
                          TestResults& results) {
  ZKP_TRY(auto tests, project::read_tests(circuit.tests));
  if (tests.empty())
    cli::warn({circuit.name, fmt::format("it has no tests. They belong in {}",
                                         circuit.tests.empty() ? "tests/" + circuit.name + ".toml"
                                                               : circuit.tests.string())});
  std::erase_if(tests,
                [&](const project::CircuitTest& test) { return !test.name.contains(filter); });
  ZKP_CHECK(builder.compile(circuit));
  if (tests.empty()) return {};
  ZKP_TRY(const auto runner, TestRunner::open(circuit, environment));
  const project::ProjectCircuit whole = circuit.without_optimization();
  std::optional<TestRunner> whole_runner;
  for (const project::CircuitTest& test : tests) {
    const bool needs_whole = runner.needs_all_signals(test);
    if (needs_whole && !whole_runner) {
      ZKP_CHECK(builder.compile(whole));
      ZKP_TRY(auto opened, TestRunner::open(whole, environment));
      whole_runner.emplace(std::move(opened));
    }
    ZKP_TRY(const std::string problem, (needs_whole ? *whole_runner : runner).run(test));
    results.add(circuit.name, test, problem);
  }
  return {};
}

// The tests come before the rest of the build, so that they also run for a circuit with a fault.
base::Status test_project(const ProjectArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto manifest, find_project());
  ZKP_TRY(const auto circuits, chosen_circuits(manifest, arguments.circuits));
  ZKP_TRY(auto builder, ProjectBuilder::begin(manifest, environment));
  TestResults results;
  for (const project::ProjectCircuit* circuit : circuits)
    ZKP_CHECK(test_circuit(*circuit, arguments.filter, builder, environment, results));
  cli::report("tests", results.all);
  if (results.all.empty())
    return base::Error{base::ErrorCode::not_found,
                       arguments.filter.empty() ? "there is no test to run"
                                                : "no test has the text of --match in its name"};
  if (results.failed > 0) {
    return base::Error{base::ErrorCode::failed_precondition,
                       fmt::format("{} of {} tests failed", results.failed, results.all.size())};
  }
  for (const project::ProjectCircuit* circuit : circuits) ZKP_CHECK(builder.build(*circuit));
  cli::say_as_zkp(stdout, {fmt::format("{0} of {0} tests passed", results.all.size())});
  return {};
}

void declare_circuits(CLI::App& command, ProjectArguments& arguments) {
  command.add_option("circuits", arguments.circuits, "Circuits of zkp.toml (default: all)")
      ->type_name("NAME");
}

}  // namespace

void add_project_commands(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<ProjectArguments>(
      app, chosen, "init", "Start a project, with a small circuit and its tests",
      [](CLI::App& command, ProjectArguments& arguments) {
        command.add_option("folder", arguments.folder, "The project's folder")
            ->type_name("FOLDER")
            ->check(cli::refuse_empty)
            ->capture_default_str();
      },
      init_project);
  cli::add_command<ProjectArguments>(
      app, chosen, "build",
      "Compile and check a project's circuits, and remake all that has changed",
      [](CLI::App& command, ProjectArguments& arguments) {
        declare_circuits(command, arguments);
        command.add_flag("--locked", arguments.is_locked,
                         "For CI: fail if anything differs from zkp.lock, or if the checker of "
                         "circuits has a warning that you have not accepted");
      },
      build_project);
  cli::add_command<ProjectArguments>(
      app, chosen, "test", "Build a project's circuits and run their tests",
      [](CLI::App& command, ProjectArguments& arguments) {
        declare_circuits(command, arguments);
        command
            .add_option("--match", arguments.filter,
                        "Run only the tests with this text in their names")
            ->type_name("TEXT");
      },
      test_project);
  add_prove_command(app, chosen);
}

}  // namespace zkp::apps
