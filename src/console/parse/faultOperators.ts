/** Keeps the `>` of `fault cut 1>3` and the `|` of `fault split 1,2 | 3,4,5` from being read as a redirection and a pipe. */

const QUOTED = String.raw`'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]`;
const HERE_DOCUMENT = String.raw`(?<!<)<<-?[ \t]*['"\\]?(?<end>\w+)[^]*?\n\t*\k<end>(?=\n|$)`;
const COMMENT = String.raw`(?<![^\s;&|()])#.*`;
/** The tokens that may precede a command name. */
const COMMAND_START = String.raw`(?<=(?:^|[\n;&|({)\x60])[ \t]*(?:(?:do|then|else|elif|if|while|until|time|sudo|!|\w+=\S*)[ \t]+)*)`;
/** A member that follows an operator: a number that is not the start of a file name such as `3.log`, `leader` or `all`. */
const MEMBER = String.raw`["']?(?:n?[\d０-９]+|leader|all)(?![\w./])`;
/** A variable counts as a member unless it follows a detached `>`, as in `fault stop 2 > $log`. */
const OPERATOR = String.raw`(?:[<>]+|\|)(?=[ \t]*${MEMBER})|(?:(?<!\s)>|\|[ \t]*)(?="?\$)`;
const ARGUMENTS = String.raw`(?:${QUOTED}|\$\((?:[^()]|\([^()]*\))*\)|${OPERATOR}|[^\n;&|)#\x60'"\\])*`;

const COMMANDS = new RegExp(`${HERE_DOCUMENT}|${COMMENT}|${QUOTED}|(?=fault\\s)${COMMAND_START}(?<command>fault${ARGUMENTS})`, 'g');
const OPERATORS = new RegExp(String.raw`${QUOTED}|\$\((?:[^()]|\([^()]*\))*\)|(?<operator>${OPERATOR})`, 'g');

/** Escapes the operators that stand before a member in the `fault` commands of a script. Other redirections and pipes remain. */
export function escapeFaultOperators(script: string): string {
  if (!/\bfault\s/.test(script)) return script;
  return script.replace(COMMANDS, (whole, _end, command: string | undefined) =>
    command === undefined
      ? whole
      : command
          .replaceAll('\u3000', ' ')
          .replace(OPERATORS, (part, operator: string | undefined) => operator?.replace(/\S/g, '\\$&') ?? part),
  );
}
