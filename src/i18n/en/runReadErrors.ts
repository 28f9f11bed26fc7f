/** Error messages for invalid run files and links. Field paths and the format's keywords are not translated. */
import { lazyGroup } from './lazyGroup.ts';

export const runReadErrors = {
  encoding: (encoding: string) => `The file is no text: these bytes are not ${encoding}.`,
  syntax: (found: string) => `This is no JSON: “${found}” cannot stand here.`,
  ends: 'This is no JSON: the text ends too early.',
  foreign: 'This is no run of etcdscope: a file begins with “"format": "etcdscope run 1"”.',
  newer: (version: number, known: number) =>
    `A newer etcdscope wrote this: format ${version}, and this page reads formats up to ${known}. Load the page again, or open it in its newest version.`,
  damaged: 'The link is not whole, or has changed on its way. Copy all of it.',
  long: {
    bytes: (most: number) => `This is too long: a run has at most ${most.toLocaleString('en')} bytes.`,
    characters: (most: number) =>
      `This is too long for a link, which has at most ${most.toLocaleString('en')} characters. Save the run as a file.`,
    things: (most: number) => `There is too much in it: a run has at most ${most.toLocaleString('en')} values.`,
  },
  line: (line: number) => `Line ${line}`,
  column: (line: number, column: number) => `Line ${line}, column ${column}`,
  byte: (line: number, byte: number) => `Line ${line}, byte ${byte.toLocaleString('en')}`,
  missing: 'This is missing.',
  unknown: 'This version has nothing of that name, and without it the run would be another.',
  misspelled: (suggestion: string) => `Unknown field. Did you mean “${suggestion}”?`,
  kind: {
    number: 'A number is expected here.',
    integer: 'A whole number is expected here.',
    text: 'A text is expected here.',
    flag: 'Here it is true or false.',
    list: 'A list is expected here: [ … ].',
    object: 'Fields are expected here: { … }.',
    bytes: 'A text is expected here, or {"base64": "…"}.',
    id: 'An id of 16 hex digits is expected here.',
    links: 'Links are expected here, as "1-3", "1>3" or "1,2-3,4,5".',
    cause: 'A cause is expected here: hand, isolate:N or wall:N.',
    saying: 'A text is expected here, or one in each language: {"en": "…", "zh": "…"}.',
  },
  range: (least: number, most: number) => `This has to lie between ${least} and ${most}.`,
  longest: (most: number) => `This is too long: at most ${most.toLocaleString('en')}.`,
  shortest: (least: number) => `This is too short: at least ${least}.`,
  word: (words: readonly string[]) => `Here it is one of ${words.join(', ')}.`,
  act: (words: readonly string[]) => `Exactly one of these words is expected here: ${words.join(', ')}.`,
  order: 'This comes too early: what stands before it is later.',
  twice: (value: string) => `${value} is there already.`,
  latency: 'A message has to take longer than the jitter.',
  logs: 'No cluster has such logs: a lean one can have them, in which terms never fall and what is committed is everywhere the same.',
  flags: (why: string) => `A member does not start with these flags: ${why}.`,
  snapshot: 'No cluster can start from this snapshot.',
  answer: 'None of the answers is right.',
};

export const runReadErrorMessages = lazyGroup('runReadErrors', runReadErrors);
