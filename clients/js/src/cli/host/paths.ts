// The C++ code knows only the paths of POSIX. For it, C:/a/b is relative, and has the folder C:/a.

const NAME_OPTION = /^-+(n|name)(=|$)/i;

/** The arguments of a command on Windows, with slashes in everything but the name of a contributor. */
export function withSlashes(args: string[]): string[] {
  const isName = (index: number) => NAME_OPTION.test(args[index]) || NAME_OPTION.exec(args[index - 1] ?? "")?.[2] === "";
  return args.map((word, index) => (isName(index) ? word : word.replaceAll("\\", "/")));
}

/** Removes what was put before a drive, as in ./C:/a. A drive alone is what remains of C:/ without its slash. */
export function fromDrive(path: string): string {
  return path.replace(/^.*\/(?=[a-z]:(\/|$))/i, "").replace(/^[a-z]:$/i, "$&/");
}
