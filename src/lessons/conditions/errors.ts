/** The errors of the parser and the type checker, in English and Chinese: the page shows them while a teacher types a goal. */
import { asciiOf, codePointName, describeFullWidth, isInvisible, suggestName } from '../../base/index.ts';
import type { BilingualText } from '../../runs/index.ts';

export interface ConditionError {
  /** 0-based offset in the condition's text. */
  readonly at: number;
  readonly message: BilingualText;
}

const bilingual = (en: string, zh: string): BilingualText => ({ en, zh });

const TYPE_NAMES = {
  boolean: bilingual('true or false', '真假值'),
  number: bilingual('a number', '数字'),
  time: bilingual('a time', '时间'),
  member: bilingual('a member', '节点'),
  text: bilingual('a text', '文本'),
  message: bilingual('a message type', '消息类型'),
  role: bilingual('a role', '角色'),
  action: bilingual('an action', '操作'),
  command: bilingual('the name of a command', '命令名'),
} as const;

export type ValueType = keyof typeof TYPE_NAMES;

/** `unknown role leadr; did you mean leader? (known: …)` */
export function describeUnknown(what: string, name: string, known: readonly string[]): string {
  const suggestion = suggestName(name, known);
  const hint = suggestion === undefined ? '' : `; did you mean ${suggestion}?`;
  return `unknown ${what} ${name}${hint} (known: ${known.join(', ') || 'none'})`;
}

export const ERRORS = {
  tooLong: (max: number) => bilingual(`a condition has at most ${max} tokens`, `条件过长，最多 ${max} 个词或符号`),
  badNumber: bilingual('expected a number, or a time in ms or s', '这里应为数字，或以 ms、s 为单位的时间'),
  openQuote: bilingual('this quote is never closed', '引号没有闭合'),
  expectedSymbol: (symbol: string) => bilingual(`expected ${symbol}`, `这里应为 ${symbol}`),
  expectedEnd: bilingual('expected &&, || or the end', '这里应为 &&、|| 或条件的结尾'),
  expectedValue: bilingual('expected a value', '这里缺少一个值'),
  expectedComma: bilingual('expected a comma or )', '这里应为逗号或 )'),
  unexpected(character: string): BilingualText {
    const fullWidth = describeFullWidth(character);
    const ascii = asciiOf(character);
    if (fullWidth !== undefined)
      return bilingual(
        fullWidth,
        `“${character}”（${codePointName(character)}）不是半角字符，请改为${ascii === ' ' ? '普通空格' : ` ${ascii}`}`,
      );
    if (isInvisible(character))
      return bilingual(
        `unexpected invisible character (${codePointName(character)}): delete it`,
        `这里有不可见字符（${codePointName(character)}），请删除`,
      );
    const isLetter = /\p{L}/u.test(character);
    return bilingual(
      `unexpected “${character}”${isLetter ? ' (put text in quotes)' : ''}`,
      `这里不能出现“${character}”${isLetter ? '（文本要加引号）' : ''}`,
    );
  },
  unknown(what: ValueType | 'function', name: string, known: readonly string[]): BilingualText {
    const suggestion = suggestName(name, known);
    const hint = suggestion === undefined ? '' : `，是否想写 ${suggestion}？`;
    const kind = what === 'function' ? '函数' : TYPE_NAMES[what].zh;
    return bilingual(describeUnknown(what, name, known), `未知的${kind} ${name}${hint}（可用：${known.join('、') || '无'}）`);
  },
  unknownWord: (word: string) => bilingual(`unknown word ${word} (put text in quotes)`, `无法识别 ${word}（文本要加引号）`),
  missingCall: (name: string) => bilingual(`${name} is a function: write ${name}(…)`, `${name} 是函数，请写成 ${name}(…)`),
  notACondition: (type: ValueType) =>
    bilingual(
      `this is ${TYPE_NAMES[type].en}, not a condition: compare it with something`,
      `这是${TYPE_NAMES[type].zh}，不是条件，请把它与某个值比较`,
    ),
  strayLambda: bilingual('=> can be used only inside all(…), any(…) and count(…)', '=> 只能用在 all(…)、any(…) 和 count(…) 中'),
  missingLambda: (name: string) => bilingual(`write ${name}(n => CONDITION)`, `请写成 ${name}(n => 条件)`),
  wrongArguments: (name: string, types: readonly ValueType[]) =>
    bilingual(
      `${name} takes ${types.map((type) => TYPE_NAMES[type].en).join(' and ') || 'no arguments'}`,
      types.length === 0 ? `${name} 没有参数` : `${name} 的参数应为${types.map((type) => TYPE_NAMES[type].zh).join('和')}`,
    ),
  wrongOperand: (operator: string, type: ValueType) =>
    bilingual(`${operator} cannot be applied to ${TYPE_NAMES[type].en}`, `${operator} 不能用于${TYPE_NAMES[type].zh}`),
  longValue: (bytes: number) =>
    bilingual(`only values shorter than ${bytes} bytes can be compared here`, `这里只能比较短于 ${bytes} 字节的值`),
  expectedType: (type: ValueType) => bilingual(`expected ${TYPE_NAMES[type].en}`, `这里应为${TYPE_NAMES[type].zh}`),
  wrongType: (wanted: ValueType, found: ValueType) =>
    bilingual(
      `expected ${TYPE_NAMES[wanted].en}, but this is ${TYPE_NAMES[found].en}`,
      `这里应为${TYPE_NAMES[wanted].zh}，而不是${TYPE_NAMES[found].zh}`,
    ),
  missingUnit: (number: string) =>
    bilingual(`a time needs a unit: ${number}s or ${number}ms`, `时间要带单位：${number}s 或 ${number}ms`),
  quotedMember: bilingual('expected a member, without quotes', '这里应为节点名，不加引号'),
} as const;
