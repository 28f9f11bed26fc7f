/** The background workload: `workload 20/s reads 50% keys 10` and `workload stop`. */
import { DEFAULT_WORKLOAD, MAX_WORKLOAD_KEYS, MAX_WORKLOAD_RATE } from '../../../sim/index.ts';
import { integer } from '../../validation/scalars.ts';
import { defaultField, type FaultField, requiredField } from '../row/fields.ts';
import { type FaultText, lineForm, type Operand } from '../row/operands.ts';
import type { FaultDefinitions } from '../row/row.ts';

/** Wider than any valid value, so that a wrong number is refused with its rule. */
const NUMBER = '-?[\\d.]+';

const RATE = wholeNumber(`${NUMBER}(?: ?/s)?`, 1, MAX_WORKLOAD_RATE, {
  en: `the rate is a whole number from 1 to ${MAX_WORKLOAD_RATE} requests per second; “workload stop” ends it`,
  zh: `速率须为每秒 1 到 ${MAX_WORKLOAD_RATE} 个请求的整数；停止请用“workload stop”`,
});
const READS = wholeNumber(`reads ${NUMBER} ?%`, 0, 100, {
  en: 'the share of reads is a whole percentage from 0% to 100%',
  zh: '读请求占比须为 0% 到 100% 的整数',
});
const KEYS = wholeNumber(`keys ${NUMBER}`, 1, MAX_WORKLOAD_KEYS, {
  en: `the number of keys is a whole number from 1 to ${MAX_WORKLOAD_KEYS}`,
  zh: `key 的数量须为 1 到 ${MAX_WORKLOAD_KEYS} 的整数`,
});

export const WORKLOAD_FAULTS: FaultDefinitions<'workload'> = {
  workload: {
    key: 'workload',
    version: 2,
    target: 'rate',
    fields: {
      rate: requiredField(
        range(0, MAX_WORKLOAD_RATE),
        'Starts or changes the background workload: requests per second; 0 stops it',
      ),
      reads: setting('reads', 0, 100, 'Percentage of requests that are linearizable reads'),
      keys: setting('keys', 1, MAX_WORKLOAD_KEYS, 'Number of keys'),
    },
    lines: [
      lineForm({
        example: 'workload 20/s reads 50% keys 10',
        help: {
          en: 'start or change the background workload; reads and keys are optional',
          zh: '启动或调整后台负载；reads 和 keys 可省略',
        },
        operands: [RATE, { ...READS, default: `${DEFAULT_WORKLOAD.reads}` }, { ...KEYS, default: `${DEFAULT_WORKLOAD.keys}` }],
        faults: ([rate, reads, keys]) => [{ type: 'workload', rate, reads, keys }],
      }),
      lineForm({
        example: 'workload stop',
        help: { en: 'stop it', zh: '停止后台负载' },
        operands: [{ pattern: 'stop', read: () => true }],
        faults: () => [{ type: 'workload', ...DEFAULT_WORKLOAD, rate: 0 }],
      }),
    ],
  },
};

function wholeNumber(pattern: string, min: number, max: number, rule: FaultText): Operand<number> {
  return {
    pattern,
    rule,
    read(text) {
      const value = Number(new RegExp(NUMBER).exec(text)?.[0]);
      return Number.isInteger(value) && value >= min && value <= max ? value : undefined;
    },
  };
}

function range(min: number, max: number): Parameters<typeof requiredField<number>>[0] {
  return { file: integer(min, max), memory: integer(min, max) };
}

function setting(name: 'reads' | 'keys', min: number, max: number, description: string): FaultField<number> {
  return defaultField(range(min, max), DEFAULT_WORKLOAD[name], `${description}; default: ${DEFAULT_WORKLOAD[name]}`);
}
