/** The text grammar of faults, shared by `serve` and lessons: `stop 1,2`, `slow leader 200ms`, `split 1,2 | 3,4,5`. */
import { fail, ok, type Result } from '../../base/index.ts';
import { type Fault, MAX_MEMBERS } from '../../sim/index.ts';
import type { FaultContext, LineForm } from './operands.ts';
import { FAULT_ROWS } from './table.ts';

/** A line whose syntax is valid. Its meaning depends on the cluster: see {@link faultsOfLine}. */
export interface FaultLine {
  readonly form: LineForm;
  /** The text of each operand. */
  readonly operands: readonly string[];
  /** The ordinals that it names, not counting `leader`. */
  readonly members: readonly number[];
}

const FORMS = FAULT_ROWS.flatMap(([, { lines }]) => lines);
const ORDINALS = Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1);

export const FAULT_WORDS: readonly string[] = [...new Set(FORMS.map(({ example }) => wordOf(example)))];

/** An example and an explanation for each form. */
export const FAULT_HELP: readonly (readonly [string, string])[] = FORMS.map(({ example, help }) => [example, help]);

/** Undefined if the line does not start with one of {@link FAULT_WORDS}. Fails with a message that gives an example. */
export function parseFaultLine(text: string): Result<FaultLine, string> | undefined {
  const word = wordOf(text);
  const forms = FORMS.filter(({ example }) => wordOf(example) === word);
  if (forms.length === 0) return undefined;
  const rest = text
    .slice(word.length)
    .replace(/^ *(?=[^ ])/, ' ')
    .replace(/ +/g, ' ')
    .replace(/\bn(?=\d)/g, '')
    .replace(/ ?([,|]) ?/g, '$1');
  for (const form of forms) {
    const line = match(form, rest);
    if (line !== undefined) return ok(line);
  }
  return fail(`cannot read “${text}”; an example is ${forms.map(({ example }) => `“${example}”`).join(' or ')}`);
}

/** The line's actions in this cluster, without those that affect no link. Fails if a member or the leader does not exist. */
export function faultsOfLine(line: FaultLine, context: FaultContext): Result<readonly Fault[], string> {
  if (context.leader === 0 && line.operands.some((text) => text.includes('leader'))) return fail('there is no leader now');
  const unknown = line.members.find((member) => !context.members.includes(member));
  if (unknown !== undefined) return fail(`there is no n${unknown}`);
  const values = readOperands(line, context);
  // The parser has read the operands with another leader, so only the leader's ordinal can make them invalid.
  if (values === undefined) return fail(`n${context.leader} is the leader, so the line names it twice`);
  return ok(line.form.faults(values, context).filter((fault) => !('links' in fault) || fault.links.length > 0));
}

function wordOf(text: string): string {
  return /^[A-Za-z]*/.exec(text)?.[0] ?? '';
}

/** @param text the operands, each preceded by a space */
function match(form: LineForm, text: string): FaultLine | undefined {
  const pattern = form.operands.map((operand) => `(?: (${operand.pattern}))${operand.default === undefined ? '' : '?'}`);
  const found = new RegExp(`^${pattern.join('')}$`).exec(text);
  if (found === null) return undefined;
  const operands = form.operands.map((operand, i) => found[i + 1] ?? operand.default ?? '');
  const named = operands.filter((_, i) => form.operands[i]?.namesMembers);
  const members = named.flatMap((operand) => operand.match(/\d+/g) ?? []).map(Number);
  const line = { form, operands, members };
  const leader = ORDINALS.find((ordinal) => !members.includes(ordinal)) ?? 1;
  const anyCluster: FaultContext = { dialect: 'serve', members: ORDINALS, leader, isCut: () => true, isSlowed: () => true };
  return readOperands(line, anyCluster) === undefined ? undefined : line;
}

function readOperands({ form, operands }: FaultLine, context: FaultContext): readonly unknown[] | undefined {
  const values = operands.map((text, i) => form.operands[i]?.read(text.replaceAll('leader', `${context.leader}`), context));
  return values.includes(undefined) ? undefined : values;
}
