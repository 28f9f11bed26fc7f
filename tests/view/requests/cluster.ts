/** A real run that takes fault lines and requests, with the page's sentences about it. */
import { expect } from 'vitest';
import { diagnoseHint, type Hint } from '../../../src/console/index.ts';
import { ENGLISH, formatHint } from '../../../src/i18n/index.ts';
import { controlContextOf } from '../../../src/runs/faults/controlContext.ts';
import { readFaultCommand } from '../../../src/runs/index.ts';
import { type Action, actInline, createInlineRun, freshScenario, type Scenario, SECOND } from '../../../src/sim/index.ts';
import { askAt, observe, putAt } from '../observedRun.ts';
import { pageSentences } from '../pageSentences.tsx';

/** A cluster at 3 s. Of three members, n3 leads. */
export function cluster(members = 3, more: Partial<Scenario> = {}) {
  const run = createInlineRun({ ...freshScenario(members, 1), boot: 'etcd', ...more });
  const advance = observe(run);
  let { frame } = advance(3 * SECOND);
  let calls = 0;
  const wait = (seconds: number) => {
    ({ frame } = advance(run.kernel.now + Math.round(seconds * SECOND)));
  };
  const act = (action: Action) => {
    actInline(run, action);
    wait(0.001);
  };
  const hintOf = (hint: Hint, messages = ENGLISH) => formatHint(messages, diagnoseHint(frame, hint, 'n2:2379', 1));
  const deadline = (member: number, request = 'put', more = {}): Hint => ({
    code: 'deadline',
    request,
    endpoints: [`n${member}:2379`],
    timeout: 5 * SECOND,
    ...more,
  });
  const put = (member: number) => act(putAt(member, ++calls, 'a', `${calls}`));
  return {
    run,
    wait,
    put,
    hintOf,
    deadline,
    frame: () => frame,
    ask: (member: number, request: Parameters<typeof askAt>[2]) => act(askAt(member, ++calls, request)),
    page: (messages = ENGLISH) =>
      pageSentences(frame, ['statement', 'now'], messages)
        .map(([, sentence]) => sentence)
        .join(' '),
    fault(...lines: string[]) {
      for (const line of lines) {
        const { faults, output } = readFaultCommand(line, { ...controlContextOf(run), freeWall: 1 }, 'en');
        expect(faults, output).not.toEqual([]);
        faults.forEach(act);
      }
    },
    /** The hint of a put that times out. */
    failedPut(member: number) {
      put(member);
      wait(5);
      return hintOf(deadline(member));
    },
  };
}
