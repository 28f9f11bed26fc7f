/** Records a run's output, and feeds it to the client checkers, changed or not. */
import { ZERO_ID } from '../../../../src/base/index.ts';
import type { ApiRequest, PutRequest, RangeRequest } from '../../../../src/engine/server/index.ts';
import { checkClients } from '../../../../src/sim/checkers/clients/checkClients.ts';
import type { ClientContradiction } from '../../../../src/sim/checkers/clients/findings.ts';
import { type ClientChecker, createClientChecker } from '../../../../src/sim/checkers/clients/state.ts';
import { createVerdictListener } from '../../../../src/sim/checkers/clientVerdicts.ts';
import { createClusterModel } from '../../../../src/sim/checkers/clusterModel.ts';
import { createFindings } from '../../../../src/sim/checkers/findings.ts';
import { checkRow } from '../../../../src/sim/checkers/raftSafety.ts';
import { advanceInline, createInlineRun, MILLISECOND, type ReleasedOutput, type Scenario } from '../../../../src/sim/index.ts';
import { ask, type Cluster, get, pass, put } from '../../support.ts';

export interface CheckResult {
  readonly checker: ClientChecker;
  readonly violations: readonly (ClientContradiction & { readonly time: number })[];
  readonly rules: readonly string[];
  readonly undecided: number;
}

/** All output of the cluster's run so far, in advances of `stride`. */
export function outputOf({ run: { kernel } }: Pick<Cluster, 'run'>, stride = kernel.now): ReleasedOutput[] {
  const run = createInlineRun(kernel.scenario, { journal: kernel.journal });
  const output: ReleasedOutput[] = [];
  while (run.kernel.now < kernel.now) output.push(advanceInline(run, Math.min(kernel.now, run.kernel.now + stride)));
  return output;
}

export function checkOutput(scenario: Scenario, output: readonly ReleasedOutput[], retention?: number): CheckResult {
  const violations: CheckResult['violations'][number][] = [];
  let undecided = 0;
  const cluster = createClusterModel(scenario.members, createFindings());
  const judge = createVerdictListener(cluster);
  const onVerdict: typeof judge.onVerdict = (guarantee, time, verdict, terms) => {
    const isViolation = judge.onVerdict(guarantee, time, verdict, terms);
    if (verdict === 'undecided') undecided++;
    else if (verdict !== 'holds' && isViolation) violations.push({ ...verdict, time });
    return isViolation;
  };
  const checker = createClientChecker(scenario, { ...judge, onVerdict }, retention);
  for (const released of output) checkClients(checker, released, (row) => checkRow(cluster, row));
  return { checker, violations, rules: [...new Set(violations.map(({ rule }) => rule))], undecided };
}

export function check(cluster: Pick<Cluster, 'run'>): CheckResult {
  return checkOutput(cluster.run.kernel.scenario, outputOf(cluster));
}

/** Sends a request to one member and lets it finish. Returns its call number. */
export function send(cluster: Cluster, request: ApiRequest, member: number, options?: Parameters<typeof ask>[3]): number {
  const call = ask(cluster, request, [member], options);
  pass(cluster, 100 * MILLISECOND);
  return call;
}

export function range(key: string, fields: Partial<RangeRequest> = {}): RangeRequest {
  return { ...(get(key) as RangeRequest), ...fields };
}

export function putOf(key: string, value: string, lease = ZERO_ID): PutRequest {
  return { ...(put(key, value) as PutRequest), lease, prevKv: true };
}
