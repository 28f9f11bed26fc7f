/** `seq -f 'key%03g' 5`: formats the numbers that just-bash's seq generates. */

interface SeqFormat {
  readonly format: string;
  readonly separator: string;
  /** The remaining arguments. */
  readonly others: string[];
}

/** Undefined if no format is given. */
export function parseSeqFormat(args: readonly string[]): SeqFormat | undefined {
  const others: string[] = [];
  const found: Record<string, string> = {};
  for (let at = 0; at < args.length; at++) {
    const [, letter, long, value] = /^(?:-([fs])|--(format|separator)=)([\s\S]*)$/.exec(args[at] ?? '') ?? [];
    const name = letter ?? long?.[0];
    if (name === undefined) others.push(args[at] ?? '');
    else found[name] = value === '' && long === undefined ? (args[++at] ?? '') : (value ?? '');
  }
  return found.f === undefined ? undefined : { format: found.f, separator: found.s ?? '\n', others };
}

/** @param numbers one per line */
export function formatSequence({ format, separator }: SeqFormat, numbers: string): string {
  const filled = numbers
    .split('\n')
    .slice(0, -1)
    .map((number) =>
      format.replace(
        /%%|%([-+ 0]*)(\d*)(?:\.(\d+))?([gfe])/g,
        (_, flags?: string, width?: string, digits?: string, kind?: string) => {
          if (flags === undefined) return '%';
          const value = Number(number);
          const plain = formatNumber(value, kind, Number(digits ?? 6));
          const signed = flags.includes('+') && value >= 0 ? `+${plain}` : plain;
          const size = Number(width);
          if (flags.includes('-')) return signed.padEnd(size);
          return flags.includes('0')
            ? signed.replace(/^([-+]?)(.*)$/, (_whole, sign, rest) => sign + rest.padStart(size - sign.length, '0'))
            : signed.padStart(size);
        },
      ),
    );
  return filled.length === 0 ? '' : `${filled.join(separator)}\n`;
}

function formatNumber(value: number, kind: string | undefined, digits: number): string {
  if (kind === 'f') return value.toFixed(digits);
  return kind === 'e' ? value.toExponential(digits) : String(value);
}
