// The command `zkp completion`, which prints the script that completes command lines in a shell.
#include <string_view>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"

namespace zkp::apps {
namespace {

// Each script calls `zkp __complete` with the words up to the cursor. If that prints nothing, the
// shell offers the names of files.

// Bash breaks words also at ':' and '=', so the script breaks the line itself.
constexpr std::string_view kBash = R"sh(_zkp() {
  local -a words
  local line=${COMP_LINE:0:COMP_POINT} candidate
  read -ra words <<<"$line"
  [[ $line == *[[:space:]] ]] && words+=("")
  COMPREPLY=()
  while IFS=$'\t' read -r candidate _; do
    COMPREPLY+=("$candidate")
  done < <("$1" __complete "${words[@]:1}" 2>/dev/null)
}
complete -o default -F _zkp zkp
)sh";

constexpr std::string_view kZsh = R"sh(#compdef zkp
_zkp() {
  local -a candidates
  local name description
  while IFS=$'\t' read -r name description; do
    candidates+=("${name//:/\\:}:$description")
  done < <("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2>/dev/null)
  if (( ${#candidates} )); then
    _describe zkp candidates
  else
    _files
  fi
}
if [[ $funcstack[1] == _zkp ]]; then
  _zkp "$@"
else
  compdef _zkp zkp
fi
)sh";

constexpr std::string_view kFish = R"sh(function __zkp_complete
  set -l words (commandline -opc) "$(commandline -ct)"
  set -l candidates ($words[1] __complete $words[2..] 2>/dev/null)
  if set -q candidates[1]
    string join \n $candidates
  else
    __fish_complete_path "$(commandline -ct)"
  end
end
complete -c zkp -f -a '(__zkp_complete)'
)sh";

struct CompletionArguments {
  std::string shell;
};

base::Status print_script(const CompletionArguments& arguments,
                          const cli::Environment& /*environment*/) {
  fmt::print("{}", arguments.shell == "bash" ? kBash : arguments.shell == "zsh" ? kZsh : kFish);
  return {};
}

}  // namespace

void add_completion_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<CompletionArguments>(
      app, chosen, "completion", "Print a script that lets a shell complete command lines",
      [](CLI::App& command, CompletionArguments& arguments) {
        command.footer(
            "The Debian package installs these scripts. Otherwise, add a line to the shell's "
            "settings:\n"
            "  ~/.bashrc                   source <(zkp completion bash)\n"
            "  ~/.zshrc, after compinit    source <(zkp completion zsh)\n"
            "  ~/.config/fish/config.fish  zkp completion fish | source");
        command.add_option("shell", arguments.shell, "The shell")
            ->check(CLI::IsMember({"bash", "zsh", "fish"}))
            ->required();
      },
      print_script);
}

}  // namespace zkp::apps
