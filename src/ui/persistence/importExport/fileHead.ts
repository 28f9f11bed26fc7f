/** Tells the kind of a file from its name and first bytes. */
import { decodeForSearch } from '../../../base/index.ts';

/** A NUL is let through, so that the file is then refused for its encoding. */
const JSON_START = /^[\s\0]*\{/;
const DOCUMENT = /"format"\s*:\s*"etcdscope (?:assignment|submission)/;
/** A link, also inside a link scanner's, or the start of a ZIP archive, a mailbox or a mail. */
const MAY_HOLD_DOCUMENTS = /(?:[#*]|23)(?:assignment|submission)[=%-]|^PK|^From |^(?:[\w-]+:.*\r?\n(?:[ \t].*\r?\n)*){2}/;
/** Enough for the headers of a mail. */
const HEAD_SIZE = 32_768;

/** Whether the file's name or first bytes suggest a run. It may still be invalid. */
export async function isRunFile(file: File): Promise<boolean> {
  const head = await headOf(file);
  return (file.name.endsWith('.json') || JSON_START.test(head)) && !isDocument(head);
}

/** Empty if the file cannot be read; its reader then reports the error. */
export function headOf(file: File): Promise<string> {
  const head = file.slice(0, HEAD_SIZE).arrayBuffer();
  return head.then((buffer) => decodeForSearch(new Uint8Array(buffer))).catch(() => '');
}

export function isDocument(head: string): boolean {
  return (JSON_START.test(head) ? DOCUMENT : MAY_HOLD_DOCUMENTS).test(head);
}
