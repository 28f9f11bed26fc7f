/**
 * For each row of the fault table that has an effect on the availability model, a situation in which the effect matters: the claims
 * hold in experiments, and one of them is false once the effect is removed.
 *
 * @module-tag long
 */
import { describe, expect, it, onTestFinished } from 'vitest';
import { createPrng } from '../../../src/base/index.ts';
import { emptyBackup } from '../../../src/cli/sim/claims/drawScenario.ts';
import { testClaim } from '../../../src/cli/sim/claims/experiments.ts';
import { followRun } from '../../../src/cli/sim/claims/moments.ts';
import { actInline, createInlineRun, type Fault, freshScenario, linksAmong, SECOND } from '../../../src/sim/index.ts';
import { noEffect } from '../../../src/view/fold/faults/conditions.ts';
import { FAULT_VIEWS } from '../../../src/view/fold/faults/table.ts';
import { type Claim, claimFailure, claimSuccess, claimsOf, modelAfter, modelOf } from '../../../src/view/index.ts';

/** `before` is in force when the model is asked what holds after `faults`. */
interface Situation {
  readonly before?: readonly Fault[];
  readonly faults: readonly Fault[];
}

const MEMBERS = [1, 2, 3];
const links = linksAmong(MEMBERS);
const at = (type: 'crash' | 'pause' | 'wipe', ...members: number[]) => members.map((member): Fault => ({ type, member }));
const CUT: Fault = { type: 'cut', cause: 'hand', links };
const DROP: Fault = { type: 'drop', links, message: 'MsgApp' };

/** n1 leads. */
const SITUATIONS: Readonly<Partial<Record<Fault['type'], Situation>>> = {
  crash: { faults: at('crash', 2, 3) },
  restart: { before: at('crash', 2, 3), faults: [{ type: 'restart', member: 2 }] },
  pause: { faults: at('pause', 2, 3) },
  resume: { before: at('pause', 2, 3), faults: [{ type: 'resume', member: 2 }] },
  cut: { faults: [CUT] },
  heal: { before: [CUT], faults: [{ type: 'heal', cause: 'hand', links }] },
  slow: { faults: [{ type: 'slow', links, latency: 6 * SECOND }] },
  shutdown: { faults: [{ type: 'shutdown', member: 2 }] },
  wipe: { before: at('crash', 2), faults: [...at('wipe', 2), { type: 'restart', member: 2 }] },
  startExisting: { before: at('crash', 2), faults: [{ type: 'startExisting', member: 2 }] },
  forceNewCluster: { before: at('crash', 2), faults: [{ type: 'forceNewCluster', member: 2 }] },
  restore: { before: [...at('crash', 1, 2, 3), ...at('wipe', 1, 2, 3)], faults: [{ type: 'restore', size: 3, bumpRevision: 0 }] },
  disk: { faults: [2, 3].map((member) => ({ type: 'disk', member, syncTime: 'stall' })) },
  clock: { faults: [...[2, 3].map((member): Fault => ({ type: 'clock', member, rate: 0.1 })), ...at('crash', 1)] },
  dropNext: { faults: [{ type: 'dropNext', links, message: 'MsgProp' }] },
  drop: { faults: [DROP] },
  hold: { faults: [{ type: 'hold', links, message: 'MsgApp' }] },
  loss: { faults: [{ type: 'loss', links, percent: 100 }] },
  reorder: { faults: [{ type: 'reorder', links, delay: 30 * SECOND }] },
  release: { before: [DROP], faults: [{ type: 'release', links }] },
  healMessages: { before: [DROP], faults: [{ type: 'healMessages', links }] },
};

const SCENARIO = { ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [14], 3: [18] }, snapshot: emptyBackup() };

/** Of the claims that the model makes in advance for a put at each member, and of those that the page makes afterwards. */
function* falseClaims({ before = [], faults }: Situation): Generator<Claim> {
  const run = createInlineRun(SCENARIO);
  const frameAt = followRun(run);
  const frameAfter = (actions: readonly Fault[]) => {
    for (const action of actions) actInline(run, action);
    return frameAt(run.kernel.now + 1);
  };
  frameAt(2 * SECOND);
  const frame = frameAfter(before);
  const model = modelAfter(modelOf(frame), faults);
  const predicted = frame.members.flatMap((member) => [
    ...claimSuccess(model, member, 'write'),
    ...claimFailure(model, member, 'write'),
  ]);
  const claims = new Map([...predicted, ...claimsOf(frameAfter(faults))].map((claim) => [JSON.stringify(claim), claim]));
  for (const claim of claims.values()) if (testClaim(run, claim, createPrng(1, 'claims')).type === 'false') yield claim;
}

it('every row with an effect has a situation', () => {
  const rows = Object.entries(FAULT_VIEWS).flatMap(([type, { effect }]) => (effect === noEffect ? [] : type));
  // Raft tolerates duplicates, so that rule changes no answer.
  expect([...Object.keys(SITUATIONS), 'duplicate'].sort()).toEqual(rows.sort());
});

describe.each(Object.entries(SITUATIONS))('%s', (type, situation) => {
  it('the claims hold', () => {
    expect([...falseClaims(situation)]).toEqual([]);
  });

  it('a claim is false without its effect', () => {
    const rows = { ...FAULT_VIEWS };
    onTestFinished(() => void Object.assign(FAULT_VIEWS, rows));
    Object.assign(FAULT_VIEWS, { [type]: { ...Reflect.get(rows, type), effect: noEffect } });
    expect(falseClaims(situation).next().value).toBeDefined();
  });
});
