/** The Chinese name of a client, and the spacing around a name that may be in either script. */
import type { clientName as english } from '../en/clientName.ts';

export const clientName: typeof english = (client, _place, given) => given ?? `客户端 ${client}`;

const NEEDS_SPACE = /^(\p{sc=Han}\w|\w\p{sc=Han})$/u;

/** A template tag that puts a space where a value and its neighbour meet in different scripts: 你正在, but Alice 正在. */
export function spaced(texts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  const join = (left: string, right: string) => left + (NEEDS_SPACE.test(left.slice(-1) + right.charAt(0)) ? ' ' : '') + right;
  return texts.reduce((sentence, text, index) => join(join(sentence, `${values[index - 1]}`), text));
}

/** The possessive of a client's name; '' if the sentence names no client. */
export function whose(client: string): string {
  return client && spaced`${client}的`;
}
