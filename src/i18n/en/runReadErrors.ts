/** Error messages for invalid run files and links. Field paths and the format's keywords are not translated. */

const CHARACTER_NAMES: Readonly<Record<string, string>> = {
  'U+00A0': 'no-break space',
  'U+00AD': 'soft hyphen',
  'U+200B': 'zero-width space',
  'U+202F': 'narrow no-break space',
  'U+3000': 'full-width space',
  'U+FEFF': 'byte-order mark',
};

export const runReadErrors = {
  encoding: 'The file is not valid text. Save it as text in UTF-8.',
  syntax: (found: string) => `Invalid JSON: unexpected “${found}”.`,
  nonAscii: (found: string, code: string, ascii: string | undefined) =>
    `Invalid JSON: unexpected “${found}” (${code}), which is not ASCII.${ascii === undefined ? '' : ` Write ${ascii} instead.`}`,
  invisible: (code: string, isSpace: boolean) =>
    `Invalid JSON: unexpected ${CHARACTER_NAMES[code] ?? (isSpace ? 'special space' : 'invisible character')} (${code}). ${isSpace ? 'Write a plain space instead.' : 'Delete it.'}`,
  lineBreakInString: 'Invalid JSON: a line break inside a string. Close the string with ", or write \\n instead.',
  tabInString: 'Invalid JSON: a tab inside a string. Write \\t instead.',
  unexpectedEnd: 'Invalid JSON: unexpected end of input.',
  foreign: 'This is not an etcdscope run file, which begins with “"format": "etcdscope run 1"”.',
  newer: (version: number, known: number) =>
    `This run is from a newer etcdscope: it has format ${version}, and this page reads formats up to ${known}. Open it in the latest version.`,
  updateNote: 'Updating reloads the page with this site’s latest version. Then try again.',
  updating: 'Updating…',
  damaged: 'The link is incomplete or corrupted. Copy the whole link.',
  long: {
    bytes: (max: number) => `The run is too large: the limit is ${max.toLocaleString('en')} bytes.`,
    characters: (max: number) =>
      `The run is too long for a link: the limit is ${max.toLocaleString('en')} characters. Save it as a file.`,
    things: (max: number) => `The run has too many values: the limit is ${max.toLocaleString('en')}.`,
  },
  line: (line: number) => `Line ${line}`,
  column: (line: number, column: number) => `Line ${line}, column ${column}`,
  missing: 'This field is required.',
  unknown: 'This version does not support this field, and ignoring it would change the run.',
  misspelled: (suggestion: string) => `Unknown field. Did you mean “${suggestion}”?`,
  kind: {
    number: 'Expected a number.',
    integer: 'Expected an integer.',
    text: 'Expected a string.',
    flag: 'Expected true or false.',
    list: 'Expected an array: [ … ].',
    object: 'Expected an object: { … }.',
    bytes: 'Expected a string or {"base64": "…"}.',
    httpsUrl: 'Expected an ASCII URL that starts with https://, without a user name.',
    id: 'Expected an ID of 16 hex digits.',
    links: 'Expected links, such as "1-3", "1>3" or "1,2-3,4,5".',
    cause: 'Expected a cause: hand, isolate:N or wall:N.',
    saying: 'Expected a string, or one per language: {"en": "…", "zh": "…"}.',
  },
  range: (min: number, max: number) => `Must be between ${min} and ${max}.`,
  longest: (max: number) => `Too long: the maximum is ${max.toLocaleString('en')}.`,
  shortest: (min: number) => `Too short: the minimum is ${min}.`,
  word: (words: readonly string[]) => `Expected one of ${words.join(', ')}.`,
  act: (words: readonly string[]) => `Expected exactly one of these fields: ${words.join(', ')}.`,
  order: 'Out of order: this time is earlier than the previous one.',
  twice: (value: string) => `Duplicate value: ${value}.`,
  version: (version: number) => `This needs version ${version} of the format. Write “"format": "etcdscope run ${version}"”.`,
  latency: 'The latency must be greater than the jitter.',
  logs: 'Invalid preset logs: they need a lean boot, terms must not decrease, and committed entries must match on all members.',
  conflict: (first: string, second: string) => `${first} and ${second} replace the same rule. Keep only one of them.`,
  flags: (why: string) => `A member cannot start with these flags: ${why}.`,
  snapshot: 'A cluster cannot be restored from this snapshot.',
  answer: 'No answer is marked as correct.',
};
