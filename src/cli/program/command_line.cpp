#include "cli/program/command_line.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <sstream>

#include <fmt/format.h>

#include "base/os/inline_json.h"
#include "base/similar_name.h"
#include "cli/output/answer.h"
#include "cli/output/report.h"
#include "cli/output/table.h"
#include "cli/program/help_texts.h"

namespace zkp::cli {
namespace {

constexpr const char* kInlineJsonError = "InlineJson";

const CLI::Option* find_option(const CLI::App& command, const std::string& name) {
  const auto options = command.get_options();
  const auto found = std::ranges::find_if(
      options, [&](const CLI::Option* option) { return option->check_name(name); });
  return found == options.end() ? nullptr : *found;
}

const CLI::App* find_command(const CLI::App& parent, const std::string& name) {
  const auto commands =
      parent.get_subcommands([&](const CLI::App* command) { return command->get_name() == name; });
  return commands.empty() ? nullptr : commands.front();
}

std::size_t max_arguments(const CLI::App& command) {
  std::size_t max = 0;
  for (const CLI::Option* option : command.get_options()) {
    if (option->get_positional()) max += static_cast<std::size_t>(option->get_items_expected_max());
  }
  return max;
}

std::vector<std::string> names_in(const CLI::App& command, bool options) {
  std::vector<std::string> names;
  if (options) {
    for (const CLI::Option* option : options_of(command)) {
      if (option->nonpositional()) names.push_back(option->get_name());
    }
  } else {
    for (const CLI::App* subcommand : commands_of(command)) names.push_back(subcommand->get_name());
  }
  return names;
}

// Returns the text after the first `begin`, up to the next `end` if there is one.
std::string between(const std::string& text, std::string_view begin, std::string_view end = {}) {
  if (!text.contains(begin)) return "";
  const std::string rest = text.substr(text.find(begin) + begin.size());
  return end.empty() ? rest : rest.substr(0, rest.find(end));
}

// Returns what CLI::Range or CLI::IsMember allow, as "from 1 to 9" or "one of a, b", or else "".
std::string allowed_values(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::string range = between(type, " in [", "]"), choices = between(type, ":{", "}");
  if (!range.empty()) return "from " + CLI::detail::find_and_replace(range, " - ", " to ");
  return choices.empty() ? "" : "one of " + CLI::detail::find_and_replace(choices, ",", ", ");
}

std::string explain_unknown(const Place& place) {
  const bool option = is_option(place.unknown);
  const std::vector<std::string> names = names_in(*place.command, option);
  if (!option && names.empty()) {
    return fmt::format("the argument '{}' is one too many", printable(place.unknown));
  }
  std::string similar = base::similar_name(place.unknown, names);
  for (const CLI::App* group : commands_of(*place.command)) {
    if (find_command(*group, place.unknown) == nullptr) continue;
    similar = group->get_name() + " " + place.unknown;
    break;
  }
  return fmt::format("there is no {} {}{}", option ? "option" : "command", printable(place.unknown),
                     similar.empty() ? "" : fmt::format(". Did you mean {}?", similar));
}

// Addresses, times and digests look like a:1 too, so only the places of inputs and paths count.
bool may_be_input(const CLI::App& command, const CLI::Option* option, const std::string& word) {
  const auto takes_inputs = [](const CLI::Option* one) {
    return one->get_single_name().starts_with("input") ||
           one->get_single_name().starts_with("reference");
  };
  if (option != nullptr) return takes_inputs(option);
  return !word.starts_with("sha256:") && std::ranges::any_of(command.get_options(), takes_inputs);
}

// Rewords those messages of CLI11 that have its notation. They begin with the option's name.
std::string without_notation(const CLI::App& command, const std::string& message) {
  // By text: CLI11's errors have their details only in the message.
  const std::string name = message.substr(0, message.find(": "));
  const CLI::Option* const option = find_option(command, name);
  if (option == nullptr) return message;
  const std::string rest = message.substr(name.size());
  if (rest.starts_with(": At Most 1 ")) return name + " can be given only once";
  if (rest.starts_with(": 1 required ")) return name + " needs a value";
  const std::string allowed = allowed_values(*option);
  if (allowed.empty() || !rest.contains(" not in ")) return message;
  const bool is_range = allowed.starts_with("from");
  return fmt::format("{}: want {}{}, got '{}'", name, is_range ? "a number " : "", allowed,
                     printable(between(rest, is_range ? ": Value " : ": ", " not in ")));
}

// Returns CLI11's message if that is clear, and otherwise builds a clearer one from its parts.
std::string explain(const Place& place, const CLI::ParseError& error) {
  if (error.get_name() == kInlineJsonError) return error.what();
  if (!place.unknown.empty()) return explain_unknown(place);
  if (place.option != nullptr) {
    const std::string name = place.option->get_name();  // A hidden option has an empty name.
    return (name.empty() ? "--" + place.option->get_single_name() : name) + " needs a value";
  }
  // By text: CLI11's errors have their details only in the message.
  const std::string message = error.what();
  if (const std::string name = between(message, "Could not convert: ", " = "); !name.empty()) {
    return fmt::format("{}: want a number, got '{}'", name, between(message, " = "));
  }
  if (const std::string other = between(message, " excludes "); !other.empty()) {
    return fmt::format("use either {} or {}", message.substr(0, message.find(' ')), other);
  }
  return without_notation(*place.command, message);
}

// Returns the word that stands for the option's value in the help, such as FILE.
std::string value_word(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::string& name = option.get_single_name();
  if (type.ends_with(":FILE")) return "FILE";
  std::string word = type.substr(0, type.find(':'));
  const bool is_number = word == "INT" || word == "UINT";
  if (!is_number && word != "TEXT" && !word.empty()) return word;
  word = name.substr(name.find_last_of("-_") + 1);
  using Table = std::span<const HelpText>;
  for (const HelpText& row : is_number ? Table(kNumberWords) : Table(kTextWords)) {
    for (const std::string& listed : CLI::detail::split(std::string(row.text), ' ')) {
      if (listed == name || listed == word) return std::string(row.key);
    }
  }
  for (char& letter : word) letter = static_cast<char>(std::toupper(letter));
  return is_number ? "N" : word;
}

// Wraps long descriptions, replaces CLI11's labels and notation with words, and adds examples.
class Help final : public CLI::Formatter {
 public:
  Help() {
    column_width(kColumn);
    label("Positionals", "Arguments");
    label("SUBCOMMAND", "COMMAND");
    label("REQUIRED", "(required)");
  }
  [[nodiscard]] std::string make_subcommand(const CLI::App* command) const override {
    std::stringstream out;
    CLI::detail::format_help(out, command->get_name(), in_lines(command->get_description()),
                             kColumn);
    return out.str();
  }
  std::string make_help(const CLI::App* command, std::string name,
                        CLI::AppFormatMode mode) const override {
    constexpr int kMaxExamples = 4;
    std::string text = CLI::Formatter::make_help(command, std::move(name), mode);
    text = CLI::detail::rtrim(text) + "\n\nExamples:\n";
    const std::string start = command_name(*command) + " ";
    int count = 0;
    for (const std::string& line : CLI::detail::split(std::string(kExamples), '\n')) {
      if ((line + " ").starts_with(start) && ++count <= kMaxExamples) text += "  " + line + "\n";
    }
    return text;
  }
  std::string make_description(const CLI::App* command) const override {
    return in_lines(command->get_description(), 0) + "\n\n";
  }
  // Further long names of an option work too, but are not shown.
  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    std::string head = option->get_name(is_positional);
    if (!option->get_snames().empty()) head = "-" + option->get_snames().front() + ", " + head;
    const std::string word = value_word(*option);
    if (option->get_items_expected_max() > 0 && CLI::detail::to_lower(word) != head)
      head += " " + word;
    if (option->get_expected_max() > 1) head += "...";
    if (option->get_required()) head += " (required)";
    if (head.size() == kColumn - 3) head += ' ';  // One space would not set off the description.
    std::stringstream out;
    CLI::detail::format_help(out, head, make_option_desc(option), kColumn);
    return out.str();
  }
  std::string make_option_desc(const CLI::Option* option) const override {
    std::string text = option->get_description();
    const auto add = [&text](std::string_view label, std::string fact) {
      if (fact.empty()) return;
      fact.insert(0, label);
      fact[0] = static_cast<char>(std::toupper(fact[0]));
      text += (text.ends_with('?') ? " " : ". ") + fact;
    };
    std::string usual = option->get_items_expected_max() > 0 ? option->get_default_str() : "";
    const bool is_list = option->get_expected_max() > 1 && !usual.empty();
    if (is_list) usual = usual.substr(1, usual.size() - 2);  // CLI11 puts it in brackets.
    add("", allowed_values(*option));
    add("default: ", CLI::detail::find_and_replace(usual, ",", ", "));
    add("environment variable: ", option->get_envname());
    return in_lines(text);
  }

 private:
  static constexpr std::size_t kColumn = 30;

  static std::string in_lines(const std::string& text, std::size_t indent = kColumn) {
    constexpr std::size_t kMin = 60, kMax = 100;
    const std::size_t width = output_width();
    const std::size_t line = width == kAnyWidth ? kMax : std::clamp(width, kMin, kMax);
    return fmt::format("{}", fmt::join(wrap(text, line - indent), "\n"));
  }
};

}  // namespace

bool is_option(const std::string& word) {
  return word.size() > 1 && word[0] == '-' &&
         std::isdigit(static_cast<unsigned char>(word[1])) == 0;
}

Place find_place(const CLI::App& program, std::span<const std::string> words) {
  Place place{.command = &program};
  const CLI::Option*& list = place.list;
  for (const std::string& word : words) {
    if (place.option != nullptr) {
      list = place.option->get_items_expected_max() > 1 ? place.option : nullptr;
      place.option = nullptr;
    } else if (word == "--") {
      list = nullptr;
    } else if (is_option(word)) {
      list = nullptr;
      const bool is_long = word[1] == '-';
      const std::string name = is_long ? word.substr(0, word.find('=')) : word.substr(0, 2);
      const CLI::Option* const option = find_option(*place.command, name);
      if (option == nullptr) {
        place.unknown = name;
        return place;
      }
      if (name == word && option->get_items_expected_max() > 0) place.option = option;
    } else if (const CLI::App* const command = find_command(*place.command, word);
               command != nullptr) {
      place = {.command = command};
      list = nullptr;
    } else if (list == nullptr) {
      if (place.arguments == max_arguments(*place.command)) {
        place.unknown = word;
        return place;
      }
      ++place.arguments;
    }
  }
  return place;
}

std::optional<CLI::ParseError> find_inline_json(const CLI::App& program,
                                                std::span<const std::string> words) {
  struct InlineJson : CLI::ParseError {
    explicit InlineJson(const std::string& text) : ParseError(kInlineJsonError, text, 1) {}
  };
  constexpr std::string_view kFreeTexts[] = {"name", "entropy", "label", "public",
                                             "idempotency-key"};
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::size_t equals = is_option(words[i]) ? words[i].find('=') : std::string::npos;
    const std::string value = words[i].substr(equals + 1);  // Without a sign, npos + 1 gives 0.
    std::error_code missing;
    const bool is_json = base::looks_like_json(value);
    if (!(is_json || base::looks_like_an_input(value)) || std::filesystem::exists(value, missing))
      continue;
    const Place place = find_place(program, words.first(i));
    const CLI::Option* option = place.option != nullptr ? place.option : place.list;
    if (equals != std::string::npos)
      option = find_option(*place.command, words[i].substr(0, equals));
    if (!is_json && !may_be_input(*place.command, option, value)) continue;
    if (option != nullptr && std::ranges::count(kFreeTexts, option->get_single_name()) > 0)
      continue;
    if (option != nullptr && value.starts_with('[') && value.contains("]:"))
      continue;  // This is an IPv6 address.
    return InlineJson(fmt::format("{}. Inputs can also come from standard input, with the path -",
                                  base::kInlineJson));
  }
  return std::nullopt;
}

void read_numbers_as_decimal(CLI::App& command) {
  const auto drop_zeros = [](std::string& number) {
    const std::size_t first = number.starts_with('-') || number.starts_with('+') ? 1 : 0;
    while (number[first] == '0' && number[first + 1] >= '0' && number[first + 1] <= '9')
      number.erase(first, 1);
    return std::string();
  };
  for (CLI::Option* const option : command.get_options()) {
    const std::string type = option->get_type_name();
    if (type.starts_with("INT") || type.starts_with("UINT"))
      option->transform(CLI::Validator(drop_zeros, ""));
  }
  for (CLI::App* const inner : command.get_subcommands({})) read_numbers_as_decimal(*inner);
}

std::string command_name(const CLI::App& command) {
  const CLI::App* const parent = command.get_parent();
  return parent == nullptr ? command.get_name() : command_name(*parent) + " " + command.get_name();
}

std::vector<const CLI::App*> commands_of(const CLI::App& command) {
  return command.get_subcommands([](const CLI::App* one) { return !one->get_group().empty(); });
}

std::vector<const CLI::Option*> options_of(const CLI::App& command) {
  return command.get_options([](const CLI::Option* one) { return !one->get_group().empty(); });
}

std::shared_ptr<CLI::Formatter> help_format() { return std::make_shared<Help>(); }

int end_parsing(const CLI::App& program, int argc, char** argv, const CLI::ParseError& error) {
  if (error.get_exit_code() == 0) return program.exit(error);
  const std::vector<std::string> words(argv + 1, argv + argc);
  const Place place = find_place(program, words);
  const std::string name = command_name(*place.command);
  const bool lacks_command = place.unknown.empty() && place.option == nullptr &&
                             place.command->get_require_subcommand_min() > 0;
  const base::Error wrong{base::ErrorCode::invalid_argument, explain(place, error),
                          base::Reason::wrong_arguments};
  print_error_as_answer(wrong);
  if (has_report()) {
    end_report(wrong);
  } else if (lacks_command) {
    const CLI::App* const parent = place.command->get_parent();
    fmt::print(stderr, "{}", place.command->help(parent == nullptr ? "" : command_name(*parent)));
  } else {
    fmt::print(stderr, "{}: {}\n`{} --help` shows what is possible.\n", name, wrong.message, name);
  }
  return kWrongCommandLine;
}

}  // namespace zkp::cli
