#include "cli/command/snarkjs_words.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "cli/program/command_line.h"

namespace zkp::cli {
namespace {

using Words = std::vector<std::string>;

// Describes a command of snarkjs. Spaces separate options, and '|' separates the aliases of a
// command or an option. zkp uses the first alias.
struct SnarkjsCommand {
  std::string_view names;
  std::string_view options = {};  // The options that take a value.
  std::string_view flags = {};    // The options that take no value.
  std::string_view files = {};    // Early versions had these options for the arguments, in order.
  std::string_view lists = {};    // The repeatable options that take a value.
};

// Used under the name `snarkjs`, whose `zkey verify` accepts a key without contributions. Scripts
// rely on `zkp zkey verify` to refuse such a key.
constexpr SnarkjsCommand kVerifyAnyKey{
    .names = "zkey verify --allow-first-key|zkey verify r1cs|zkv|zkvr"};

constexpr SnarkjsCommand kCommands[] = {
    {.names = "fflonk fullprove|fff", .options = "threads timing"},
    {.names = "fflonk prove|ffp", .options = "threads timing"},
    {.names = "fflonk setup|ffs"},
    {.names = "fflonk verify|ffv"},
    {.names = "file info|fi"},
    {.names = "groth16 fullprove|g16f|g16i", .options = "threads timing"},
    {.names = "groth16 prove|g16p|zpw|zksnark proof|proof",
     .options = "threads timing",
     .files = "provingkey|pk witness|wt proof|p public|pub"},
    {.names = "groth16 setup|g16s|zkn|zkey new", .options = "memory-mb"},
    {.names = "groth16 verify|g16v|verify",
     .options = "for",
     .files = "verificationkey|vk public|pub proof|p"},
    {.names = "plonk fullprove|pkf", .options = "threads timing"},
    {.names = "plonk prove|pkp", .options = "threads timing"},
    {.names = "plonk setup|pks"},
    {.names = "plonk verify|pkv"},
    {.names = "powersoftau beacon|ptb", .options = "name|n memory-mb threads"},
    {.names = "powersoftau challenge contribute|ptcc", .options = "entropy|e memory-mb threads"},
    {.names = "powersoftau contribute|ptc", .options = "name|n entropy|e memory-mb threads"},
    {.names = "powersoftau convert|ptcv", .options = "memory-mb threads"},
    {.names = "powersoftau export challenge|ptec", .options = "memory-mb threads"},
    {.names = "powersoftau export json|ptej", .options = "memory-mb threads"},
    {.names = "powersoftau import response|ptir",
     .options = "name|n memory-mb threads",
     .flags = "nopoints nocheck"},
    {.names = "powersoftau new|ptn", .options = "memory-mb threads"},
    {.names = "powersoftau prepare phase2|pt2", .options = "memory-mb threads"},
    {.names = "powersoftau truncate|ptt", .options = "prefix memory-mb threads"},
    {.names = "powersoftau verify|ptv", .options = "memory-mb threads"},
    {.names = "r1cs export json|rej"},
    {.names = "r1cs info|ri|info", .options = "sym", .files = "r1cs|r|circuit|c"},
    {.names = "r1cs print|rp|print", .files = "r1cs|r sym|s"},
    {.names = "wtns calculate|wc|calculatewitness",
     .options = "timing",
     .files = "wasm|ws input|i witness|wt"},
    {.names = "wtns check|wchk", .options = "sym circom", .lists = "library|l"},
    {.names = "wtns debug|wd",
     .options = "r1cs circom",
     .flags = "get|g set|s trigger|t",
     .lists = "library|l"},
    {.names = "wtns export json|wej"},
    {.names = "zkey beacon|zkb", .options = "name|n"},
    {.names = "zkey bellman contribute|zkbc", .options = "entropy|e"},
    {.names = "zkey contribute|zkc", .options = "name|n entropy|e"},
    {.names = "zkey export bellman|zkeb"},
    {.names = "zkey export json|zkej"},
    {.names = "zkey export soliditycalldata|zkesc|generatecall",
     .options = "as",
     .files = "public|pub proof|p"},
    {.names = "zkey export solidityverifier|zkesv|generateverifier",
     .options = "name implements sym",
     .files = "verificationkey|vk verifier"},
    {.names = "zkey export verificationkey|zkev"},
    {.names = "zkey import bellman|zkib", .options = "name|n"},
    {.names = "zkey verify"},
    kVerifyAnyKey,
    {.names = "zkey verify init|zkvi"},
};

// snarkjs ignores every option that a command does not have, and scripts rely on that. zkp ignores
// these options and single letters, and treats all others as typing errors.
constexpr std::string_view kIgnoredOptions =
    "entropy|name|protocol|nocheck|nopoints|get|set|trigger|sym";

Words split_at(std::string_view text, char separator) {
  return text.empty() ? Words() : CLI::detail::split(std::string(text), separator);
}

bool is_one_of(std::string_view names, const std::string& name) {
  return std::ranges::count(split_at(names, '|'), name) > 0;
}

// Returns the position of the option with this name in the list `options`.
std::optional<std::size_t> index_of(std::string_view options, const std::string& name) {
  const Words all = split_at(options, ' ');
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (is_one_of(all[i], name)) return i;
  }
  return {};
}

std::string first_alias(std::string_view names) {
  return std::string(names.substr(0, names.find('|')));
}

struct Match {
  const SnarkjsCommand* command = nullptr;
  std::size_t length = 0;  // The command's name has this many words.
  Words rest = {};         // All other words.
};

// Finds the command with the longest name that the words begin with, ignoring options.
Match find_match(const Words& words) {
  Match best;
  for (const SnarkjsCommand& command : kCommands) {
    for (const std::string& name : split_at(command.names, '|')) {
      const Words wanted = split_at(name, ' ');
      Match match{.command = &command};
      for (const std::string& word : words) {
        if (match.length == wanted.size() || is_option(word)) {
          match.rest.push_back(word);
        } else if (CLI::detail::to_lower(word) == wanted[match.length]) {
          ++match.length;
        } else {
          break;
        }
      }
      if (match.length == wanted.size() && match.length > best.length) best = std::move(match);
    }
  }
  return best;
}

// Returns whether `proof` is zkp's command group. Before a file name, it is snarkjs' alias.
bool is_own_proof_command(const Words& words) {
  const auto first = std::ranges::find_if_not(words, is_option);
  if (first == words.end() || *first != "proof") return false;
  const auto second = std::find_if_not(first + 1, words.end(), is_option);
  return (second == words.end() ? words.back() : *second).find_first_of("./") == std::string::npos;
}

struct WrittenOption {
  std::string name;
  std::optional<std::string> value;
};

WrittenOption read_option(const std::string& word, const SnarkjsCommand& command) {
  const std::string text = word.substr(std::min(word.find_first_not_of('-'), word.size()));
  const std::string name = text.substr(0, text.find('='));
  const bool is_joined = !word.starts_with("--") && !index_of(command.options, name) &&
                         !is_one_of(kIgnoredOptions, name) &&
                         index_of(command.options, text.substr(0, 1));
  if (is_joined) return {text.substr(0, 1), text.substr(1)};  // An example is -nAnn.
  if (name == text) return {name, {}};
  return {name, text.substr(name.size() + 1)};
}

// Inserts the files that options name at their positions. An empty argument stands for the default.
Words with_files(Words arguments, const std::map<std::size_t, std::string>& files) {
  for (const auto& [place, file] : files) {
    arguments.resize(std::max(arguments.size(), place));
    arguments.insert(arguments.begin() + static_cast<std::ptrdiff_t>(place), file);
  }
  return arguments;
}

Translation translate(const SnarkjsCommand& command, const Words& rest) {
  Translation result{.words = split_at(first_alias(command.names), ' '),
                     .is_snarkjs_command = true};
  Words arguments;
  std::map<std::size_t, std::string> values, files;  // If an option is repeated, the last one wins.
  std::set<std::size_t> flags;
  const auto end = std::ranges::find(rest, "--");
  for (auto word = rest.begin(); word != end; ++word) {
    if (!is_option(*word)) {
      arguments.push_back(*word);
      continue;
    }
    const WrittenOption option = read_option(*word, command);
    const auto take_value = [&] {
      if (option.value) return *option.value;
      return word + 1 == end ? std::string() : *++word;
    };
    if (is_one_of("verbose|v", option.name)) continue;  // zkp always shows its progress.
    if (is_one_of("help|h", option.name)) {
      result.words.emplace_back("--help");
    } else if (const auto index = index_of(command.options, option.name)) {
      values[*index] = take_value();
    } else if (const auto list = index_of(command.lists, option.name)) {
      result.words.push_back(
          fmt::format("--{}={}", first_alias(split_at(command.lists, ' ')[*list]), take_value()));
    } else if (const auto flag = index_of(command.flags, option.name)) {
      if (option.value != "") flags.insert(*flag);  // As in snarkjs, any value means yes.
    } else if (const auto place = index_of(command.files, option.name)) {
      files[*place] = take_value();
    } else if (option.name.size() == 1 || is_one_of(kIgnoredOptions, option.name)) {
      result.ignored.push_back(word->substr(0, word->find('=')));
    } else {
      result.words.push_back(*word);  // CLI11 will accept or reject it.
    }
  }
  const Words options = split_at(command.options, ' ');
  for (const auto& [index, value] : values) {
    if (!value.empty())
      result.words.push_back(fmt::format("--{}={}", first_alias(options[index]), value));
  }
  for (const std::size_t flag : flags)
    result.words.push_back("--" + first_alias(split_at(command.flags, ' ')[flag]));
  std::ranges::copy(with_files(std::move(arguments), files), std::back_inserter(result.words));
  result.words.insert(result.words.end(), end, rest.end());
  return result;
}

}  // namespace

Translation translate_snarkjs(const Words& words, bool is_named_snarkjs) {
  if (is_own_proof_command(words)) return {words};
  Match match = find_match(words);
  if (match.command == nullptr) return {words};
  const bool is_lenient = is_named_snarkjs && match.command->names == "zkey verify";
  return translate(is_lenient ? kVerifyAnyKey : *match.command, match.rest);
}

}  // namespace zkp::cli
