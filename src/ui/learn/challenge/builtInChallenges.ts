/**
 * Recognizes a built-in drill or a lesson's challenge. A run does not store which one it came from, so it is recognized by its
 * story, or its rules and scenario. That also works after a reload, and for a recent or saved run.
 */
import { type BilingualText, DRILLS, LESSONS_WITH_CHALLENGE, loadDrill, loadLesson } from '../../../lessons/index.ts';
import type { Run } from '../../../workers/index.ts';
import { matchesChallenge } from '../../session/challengeOfRun.ts';

export interface ChallengeEntry {
  readonly kind: 'drill' | 'lesson';
  /** Of the drill or the lesson. */
  readonly id: string;
  readonly title: BilingualText;
}

/** Each kind is in the order of Learn's Practice page. */
export const BUILT_IN_CHALLENGES: readonly ChallengeEntry[] = [
  ...DRILLS.map(({ id, title }) => ({ kind: 'drill' as const, id, title })),
  ...LESSONS_WITH_CHALLENGE.map(({ id, title }) => ({ kind: 'lesson' as const, id, title })),
];

/** The challenges that the run's title names. The user may have changed it. */
export function challengesNamedBy(run: Run): readonly ChallengeEntry[] {
  const { title } = run.state().annotations;
  return BUILT_IN_CHALLENGES.filter((each) => title.includes(each.title.en) || title.includes(each.title.zh));
}

/** The first candidate that the run holds. Each candidate loads a chunk. Never rejects. */
export async function findChallenge(run: Run, candidates: Iterable<ChallengeEntry>): Promise<ChallengeEntry | undefined> {
  const { challenge } = run.state().annotations;
  for (const candidate of candidates) {
    const load = candidate.kind === 'drill' ? loadDrill : loadLesson;
    const loaded = await load(candidate.id).catch(() => undefined);
    if (loaded?.challenge === undefined) continue;
    // An earlier version of a drill may have had other rules. Editing a goal drops the story.
    const isSameDrill = 'story' in loaded && loaded.story.en === challenge?.story?.en;
    if (isSameDrill || matchesChallenge(run, loaded.challenge)) return candidate;
  }
  return undefined;
}

/** The next one of the same kind. Undefined after the last. */
export function challengeAfter(current: ChallengeEntry): ChallengeEntry | undefined {
  const next = BUILT_IN_CHALLENGES[BUILT_IN_CHALLENGES.indexOf(current) + 1];
  return next?.kind === current.kind ? next : undefined;
}
