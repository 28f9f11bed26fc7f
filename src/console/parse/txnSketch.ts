/**
 * Recognizes a sketch: a transaction, or a part of one, in the page's notation instead of etcdctl's. Examples are `txn…`,
 * `txn if create("a") = "3" then put a 1; else get a`, and `mod("a") > "0"`.
 */

/** The sender's name on the Store's request line. */
export const SENDER = String.raw`[\p{L}\d-]+(?: \d+)?: +`;
/** The command up to `txn`. The group holds its global flags. */
export const TXN_COMMAND = String.raw`(?:etcdctl +)?((?:--(?:[\w-]+=|endpoints +)\S+ +)*)txn`;
export const ELLIPSIS = '(?:…+|[.。]{3})';
/** `txn` with an argument, which is neither a flag nor shell syntax. */
const WITH_ARGUMENT = String.raw`${TXN_COMMAND}(?: *${ELLIPSIS}| +(?!\d+[<>])[^\s<>|&;#$\\\p{Dash}])`;
const COMPARE = String.raw`(?:(?:if|and) +)?(?:c|m|(?:val|ver|create|mod|lease)\w*) *\([^)].*\) *[=!<>]`;
const BRANCH = '(?:then|else) +(?:put|get|del) ';
const SKETCH = new RegExp(`^(?:${SENDER})?(?:${WITH_ARGUMENT}|${COMPARE}|${BRANCH})`, 'iu');

export function isTxnSketch(line: string): boolean {
  return SKETCH.test(line.trim().normalize('NFKC'));
}
