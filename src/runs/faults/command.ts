/** `fault LINE` at a prompt: its help, its errors and its completion. The lines are those of `text.ts`. */
import type { Fault } from '../../sim/index.ts';
import type { FaultContext, FaultText, LineForm } from './row/operands.ts';
import { FAULT_HELP, FAULT_WORDS, FORMS, faultsOfLine, parseFaultLine, wordsOf } from './text.ts';

/** The faults to inject, and what to print besides their descriptions. */
export interface FaultCommand {
  readonly faults: readonly Fault[];
  readonly output: string;
  /** 1: refused in this cluster; 2: not a valid line. */
  readonly exit: 0 | 1 | 2;
}

export const FAULT_NOTES: FaultText = {
  en: `Links are 1-3, 1>3 (one direction), 1,2-3,4 (between groups), 2 (all links of a member) or all.
In place of a member's number, leader means the current leader: stop leader, slow leader 200ms
`,
  zh: `链路写作 1-3、1>3（单向）、1,2-3,4（两组之间）、2（该节点的所有链路）或 all。
节点编号可以写成 leader，表示当前 Leader：stop leader、slow leader 200ms
`,
};
const USAGE: FaultText = {
  en: 'Usage: fault LINE\nInjects or ends a fault in the simulated cluster. > and | between members need no quotes.\n',
  zh: '用法：fault LINE\n向模拟集群注入故障或解除故障。节点之间的 > 和 | 不需要加引号。\n',
};
const UNCHANGED: FaultText = { en: 'Nothing to change.\n', zh: '无需更改。\n' };
const EXAMPLE_WIDTH = 24;

/** One line for each example and its explanation; two if the example is longer than its column. */
export function formatFaultHelp(rows: readonly (readonly [string, string])[]): string {
  const column = (example: string) =>
    example.length > EXAMPLE_WIDTH ? `${example}\n${' '.repeat(EXAMPLE_WIDTH)}` : example.padEnd(EXAMPLE_WIDTH);
  return rows.map(([example, help]) => `${column(example)} ${help}\n`).join('');
}

/** @param line the arguments, joined by spaces */
export function readFaultCommand(line: string, context: FaultContext, language: keyof FaultText): FaultCommand {
  const [word = '', ...others] = line.split(' ');
  const error = (text: FaultText, exit: 1 | 2): FaultCommand => ({ faults: [], output: `fault: ${text[language]}\n`, exit });
  if (word === 'help' || [word, ...others].some((each) => each === '' || each === '--help' || each === '-h')) {
    const matching = FORMS.filter((form) => wordsOf(form).includes(word)).map(({ example, help }) => [example, help] as const);
    const rows = (matching.length > 0 ? matching : FAULT_HELP).map(([example, help]) => [example, help[language]] as const);
    return {
      faults: [],
      output: [USAGE[language], formatFaultHelp(rows), FAULT_NOTES[language]].join('\n'),
      exit: line === '' ? 2 : 0,
    };
  }
  const parsed = parseFaultLine(line);
  if (parsed === undefined)
    return error(
      {
        en: `unknown word “${word}”; there is ${FAULT_WORDS.join(', ')}`,
        zh: `未知的故障“${word}”；可用的有 ${FAULT_WORDS.join('、')}`,
      },
      2,
    );
  if (!parsed.ok) return error(parsed.error, 2);
  const faults = faultsOfLine(parsed.value, context);
  if (!faults.ok) return error(faults.error, 1);
  return { faults: faults.value, output: faults.value.length === 0 ? UNCHANGED[language] : '', exit: 0 };
}

/** The words that may follow the words typed so far, judged by the examples. */
export function nextFaultWords(typed: readonly string[]): readonly string[] {
  const [word, ...operands] = typed;
  if (word === undefined) return [...FAULT_WORDS, '--help'];
  return FORMS.filter((form) => wordsOf(form).includes(word)).flatMap((form) => {
    const positions = form.example.split(' ').slice(1);
    const fits = operands.every((text, i) => {
      const example = positions[i] ?? '';
      return isKeyword(example) ? choicesFor(form, example).includes(text) : /\d|^(?:all|leader)/.test(text);
    });
    return fits ? choicesFor(form, positions[operands.length] ?? '') : [];
  });
}

function isKeyword(example: string): boolean {
  return /^[A-Za-z-]+$/.test(example) && example !== 'all';
}

function choicesFor({ operands }: LineForm, example: string): readonly string[] {
  const operand = operands.find(({ pattern }) => new RegExp(`^(?:${pattern})$`).test(example));
  return operand?.choices ?? (isKeyword(example) ? [example] : []);
}
