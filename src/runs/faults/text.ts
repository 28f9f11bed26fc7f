/** The text grammar of faults, shared by `serve` and lessons: `stop 1,2`, `slow leader 200ms`, `split 1,2 | 3,4,5`. */
import { fail, ok, type Result } from '../../base/index.ts';
import { type Fault, MAX_MEMBERS, ordinalsUpTo } from '../../sim/index.ts';
import type { FaultContext, FaultText, LineForm } from './row/operands.ts';
import { FAULT_ROWS, refusalOf } from './table.ts';

/** A line whose syntax is valid. Its meaning depends on the cluster: see {@link faultsOfLine}. */
export interface FaultLine {
  readonly form: LineForm;
  /** The text of each operand. */
  readonly operands: readonly string[];
  /** The ordinals that it names, not counting `leader`. */
  readonly members: readonly number[];
}

export const FORMS = FAULT_ROWS.flatMap(([, { lines }]) => lines);
const ORDINALS = ordinalsUpTo(MAX_MEMBERS);

/** Only for checking the syntax of a line. */
const ANY_CLUSTER: Omit<FaultContext, 'leader'> = {
  dialect: 'serve',
  members: ORDINALS,
  isRunning: () => true,
  isCut: () => true,
  isSlowed: () => true,
};

export const FAULT_WORDS: readonly string[] = [...new Set(FORMS.flatMap(wordsOf))];

/** An example and an explanation for each form. */
export const FAULT_HELP: readonly (readonly [string, FaultText])[] = FORMS.map(({ example, help }) => [example, help]);

/** Undefined if the line does not start with one of {@link FAULT_WORDS}. Fails with the reason or an example. */
export function parseFaultLine(text: string): Result<FaultLine, FaultText> | undefined {
  const word = wordOf(text);
  const forms = FORMS.filter((form) => wordsOf(form).includes(word));
  if (forms.length === 0) return undefined;
  const rest = text
    .slice(word.length)
    .replace(/^ *(?=[^ ])/, ' ')
    .replace(/ +/g, ' ')
    .replace(/\bn(?=\d)/g, '')
    .replace(/ ?([,|>]) ?/g, '$1');
  const matches = forms.flatMap((form) => match(form, rest) ?? []);
  const line = matches.find((each) => !anyValuesOf(each).includes(undefined));
  if (line !== undefined) return ok(line);
  const [rule] = matches.flatMap((each) => each.form.operands[anyValuesOf(each).indexOf(undefined)]?.rule ?? []);
  const examples = forms.map(({ example }) => `“${example}”`);
  return fail({
    en: `cannot read “${text}”; ${rule?.en ?? `an example is ${examples.join(' or ')}`}`,
    zh: `无法解析“${text}”；${rule?.zh ?? `示例：${examples.join('或')}`}`,
  });
}

/**
 * The line's actions in this cluster, without those that affect no link. Fails if a member or the leader does not exist, or if a
 * row refuses one of the actions.
 */
export function faultsOfLine(line: FaultLine, context: FaultContext): Result<readonly Fault[], FaultText> {
  const { leader } = context;
  if (leader === 0 && line.operands.some((text) => text.includes('leader')))
    return fail({ en: 'there is no leader now', zh: '当前没有 Leader' });
  const removed = line.form.operands.some(({ acceptsRemoved }) => acceptsRemoved) ? (context.removed ?? []) : [];
  const unknown = line.members.find((member) => !context.members.includes(member) && !removed.includes(member));
  if (unknown !== undefined) return fail({ en: `there is no n${unknown}`, zh: `没有节点 n${unknown}` });
  const values = readOperands(line, context);
  // The parser has read the operands with another leader, so only the leader's ordinal can make them invalid.
  if (values.includes(undefined))
    return fail({ en: `n${leader} is the leader, so the line names it twice`, zh: `n${leader} 就是 Leader，这一行重复指定了它` });
  const faults = line.form.faults(values, context).filter((fault) => !('links' in fault) || fault.links.length > 0);
  const [refusal] = faults.flatMap((fault) => refusalOf(fault, context) ?? []);
  return refusal === undefined ? ok(faults) : fail(refusal);
}

function wordOf(text: string): string {
  return /^[A-Za-z]*/.exec(text)?.[0] ?? '';
}

/** The words that start a line of this form. */
export function wordsOf({ example, alias }: LineForm): readonly string[] {
  return alias === undefined ? [wordOf(example)] : [wordOf(example), alias];
}

/** @param text the operands, each preceded by a space */
function match(form: LineForm, text: string): FaultLine | undefined {
  const pattern = form.operands.map((operand) => `(?: (${operand.pattern}))${operand.default === undefined ? '' : '?'}`);
  const found = new RegExp(`^${pattern.join('')}$`).exec(text);
  if (found === null) return undefined;
  const operands = form.operands.map((operand, i) => found[i + 1] ?? operand.default ?? '');
  const named = operands.filter((_, i) => form.operands[i]?.namesMembers);
  return { form, operands, members: named.flatMap((operand) => operand.match(/\d+/g) ?? []).map(Number) };
}

/** The operands' values in the largest cluster, with a leader that the line does not name. */
function anyValuesOf(line: FaultLine): readonly unknown[] {
  return readOperands(line, { ...ANY_CLUSTER, leader: ORDINALS.find((ordinal) => !line.members.includes(ordinal)) ?? 1 });
}

/** An invalid operand gives undefined. */
function readOperands({ form, operands }: FaultLine, context: FaultContext): readonly unknown[] {
  return operands.map((text, i) => form.operands[i]?.read(text.replaceAll('leader', `${context.leader}`), context));
}
