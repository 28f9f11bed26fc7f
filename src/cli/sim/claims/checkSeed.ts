/** Runs one seed of `sim --claims`: collects the page's claims at random moments, and tests a sample of them. */
import { createPrng, type Prng, pick } from '../../../base/index.ts';
import { ENGLISH, formatAction } from '../../../i18n/index.ts';
import { changedSettings } from '../../../runs/index.ts';
import { cloneInlineRun, type Fault, freshScenario, type InlineRun, type JournalEntry, type SimTime } from '../../../sim/index.ts';
import {
  activeFaultsOf,
  type Claim,
  canServe,
  claimsOf,
  explain,
  type Frame,
  isAvailable,
  modelOf,
  nowOf,
} from '../../../view/index.ts';
import { testClaim } from './experiments.ts';
import { type ClaimsPlan, drawPlan, momentsOf } from './moments.ts';

const MOMENTS_PER_SEED = 12;
const CLAIMS_PER_SEED = 20;

export interface FalseClaim {
  readonly time: SimTime;
  readonly claim: Claim;
  /** The part of the page that makes it. */
  readonly source: string;
  readonly activeFaults: readonly string[];
  /** The faults that the experiment began with: the claim's repairs, or the crashes that it claims to cover. */
  readonly tried: readonly Fault[];
  readonly journal: readonly JournalEntry[];
}

export interface SeedResult {
  readonly seed: number;
  /** Those that differ from the defaults, as `flag=value`. */
  readonly settings: readonly string[];
  /** The number of tested claims, by kind. */
  readonly claims: Readonly<Partial<Record<Claim['type'], number>>>;
  readonly undecided: number;
  readonly moments: number;
  /**
   * Moments at which the model cannot tell whether the cluster serves writes, and whether each voter serves each kind of request.
   */
  readonly uncertainCluster: number;
  readonly uncertainMember: number;
  readonly falseClaims: readonly FalseClaim[];
}

interface Candidate extends Omit<FalseClaim, 'tried' | 'journal'> {
  readonly run: InlineRun;
}

export function checkSeed(seed: number, plan: ClaimsPlan = drawPlan(seed)): SeedResult {
  const candidates: Candidate[] = [];
  const counts = { moments: 0, uncertainCluster: 0, uncertainMember: 0, undecided: 0 };
  for (const { run, frame } of momentsOf(plan, MOMENTS_PER_SEED)) {
    const model = modelOf(frame);
    const answers = frame.members
      .filter(({ isVoter }) => isVoter)
      .flatMap((member) => [canServe(model, member, 'write'), canServe(model, member, 'read')]);
    counts.moments++;
    if (isAvailable(model) === 'uncertain') counts.uncertainCluster++;
    if (answers.includes('uncertain')) counts.uncertainMember++;
    candidates.push(...candidatesOf(frame, cloneInlineRun(run)));
  }
  const prng = createPrng(seed, 'claims');
  const claims: Partial<Record<Claim['type'], number>> = {};
  const falseClaims: FalseClaim[] = [];
  for (const { run, ...candidate } of sample(prng, candidates)) {
    claims[candidate.claim.type] = (claims[candidate.claim.type] ?? 0) + 1;
    const verdict = testClaim(run, candidate.claim, prng);
    if (verdict.type === 'undecided') counts.undecided++;
    if (verdict.type === 'false') falseClaims.push({ ...candidate, tried: verdict.faults, journal: run.kernel.journal });
  }
  const { scenario } = plan;
  const settings = changedSettings(scenario, freshScenario(3, seed)).map(({ flag, read }) => `${flag}=${read(scenario)}`);
  return { seed, settings, claims, ...counts, falseClaims: falseClaims.sort((a, b) => a.time - b.time) };
}

function candidatesOf(frame: Frame, run: InlineRun): readonly Candidate[] {
  const activeFaults = activeFaultsOf(frame).map(({ description }) => formatAction(ENGLISH, description).active);
  const parts = { headline: JSON.stringify(explain(frame)), Now: JSON.stringify(nowOf(frame)) };
  const distinct = new Map(claimsOf(frame).map((claim) => [JSON.stringify(claim), claim]));
  return [...distinct].map(([key, claim]) => {
    const sources = Object.entries(parts).flatMap(([part, data]) => (data.includes(key) ? part : []));
    const other = 'request' in claim ? 'hint' : 'group label';
    return { time: frame.time, claim, source: sources.join(' and ') || other, activeFaults, run };
  });
}

/**
 * Takes one claim of each kind in turn, so that the rare kinds are tested whenever they occur. Advice, and advice with a repair
 * left out, count as kinds.
 */
function sample(prng: Prng, candidates: readonly Candidate[]): readonly Candidate[] {
  const kindOf = ({ claim }: Candidate) => `${claim.type} ${'repairs' in claim && claim.repairs.length > 0}`;
  const chosen = new Set<Candidate>();
  while (chosen.size < Math.min(CLAIMS_PER_SEED, candidates.length)) {
    const rest = candidates.filter((candidate) => !chosen.has(candidate));
    for (const kind of new Set(rest.map(kindOf)))
      chosen.add(
        pick(
          prng,
          rest.filter((candidate) => kindOf(candidate) === kind),
        ),
      );
  }
  return [...chosen];
}
