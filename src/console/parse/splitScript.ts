/** Splits a simple `sh -c` script into commands with their conditions and redirections. Loops, pipes and files are unsupported. */

/** One command of a script, still as text. */
export interface ScriptCommand {
  readonly text: string;
  /** Its offset in the script. */
  readonly at: number;
  /** Runs after a success, after a failure, or in any case. */
  readonly after: 'success' | 'failure' | 'all';
  /** The redirection target; undefined if the stream is not redirected. */
  readonly stdout: Sink | undefined;
  readonly stderr: Sink | undefined;
}

export type Sink = 'stdout' | 'stderr' | 'nowhere';

const SINKS: Readonly<Record<string, Sink>> = { '&1': 'stdout', '&2': 'stderr', '/dev/null': 'nowhere' };

/** Splits at `;`, `&&`, `||` and newlines outside quotes, and extracts redirections. Other syntax stays in the text. */
export function splitScript(script: string): ScriptCommand[] {
  const commands: ScriptCommand[] = [];
  let after: ScriptCommand['after'] = 'all';
  let from = 0;
  let text = '';
  let stdout: Sink | undefined;
  let stderr: Sink | undefined;
  const end = (next: ScriptCommand['after'], at: number): void => {
    if (text.trim() !== '') commands.push({ text, at: from, after, stdout, stderr });
    after = next;
    from = at;
    text = '';
    stdout = undefined;
    stderr = undefined;
  };
  for (let i = 0; i < script.length;) {
    const rest = script.slice(i);
    const quoted = /^(?:\\[\s\S]|'[^']*'|"(?:[^"\\]|\\[\s\S])*")/.exec(rest)?.[0];
    const isWordStart = text === '' || /[ \t\n]$/.test(text);
    const separator = quoted === undefined ? /^(?:&&|\|\||;(?!;)|\n)/.exec(rest)?.[0] : undefined;
    const redirection = quoted === undefined ? /^([12]?)> ?(&[12]|\/dev\/null)(?![^ \t\n;&|<>])/.exec(rest) : null;
    if (separator !== undefined) {
      i += separator.length;
      end(separator === '&&' ? 'success' : separator === '||' ? 'failure' : 'all', i);
    } else if (redirection !== null && (redirection[1] === '' || isWordStart)) {
      const sink = SINKS[redirection[2] ?? ''];
      // Order matters: `>/dev/null 2>&1` differs from `2>&1 >/dev/null`.
      if (redirection[1] === '2') stderr = sink === 'stdout' ? (stdout ?? sink) : sink;
      else stdout = sink === 'stderr' ? (stderr ?? sink) : sink;
      text += ' '.repeat(redirection[0].length);
      i += redirection[0].length;
    } else if (rest.startsWith('#') && isWordStart) i = script.length;
    else {
      text += quoted ?? rest.charAt(0);
      i += quoted?.length ?? 1;
    }
  }
  end('all', script.length);
  return commands;
}
