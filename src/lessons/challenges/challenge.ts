/** A challenge with its start, and its conversion to and from a saved run. */
import type { ChallengeRules, SavedRun } from '../../runs/index.ts';

/** A task that the user solves on their own. */
export interface Challenge extends ChallengeRules {
  /** The starting state. An attempt begins at its `end`, and all of its actions are earlier. */
  readonly run: SavedRun;
}

/** The start as a run that holds the challenge, for the page, a file or a link. */
export function runWithChallenge({ run, ...rules }: Challenge): SavedRun {
  return { ...run, challenge: { ...rules, at: run.end, setup: run.journal } };
}

/** The same run, set to open playing at the start. Its clock waits there for the first action. */
export function playingChallenge(challenge: Challenge): SavedRun {
  return { ...runWithChallenge(challenge), place: { at: challenge.run.end, isPlaying: true } };
}

/** The challenge that a run holds. Whatever happened after its start is left out. */
export function challengeOf(run: Pick<SavedRun, 'title' | 'scenario' | 'challenge'> & Partial<SavedRun>): Challenge | undefined {
  if (run.challenge === undefined) return undefined;
  const { at, setup, ...rules } = run.challenge;
  const { title, scenario, consoles, clients, marks = [], digests = [] } = run;
  return {
    ...rules,
    run: {
      title,
      scenario,
      journal: setup,
      end: at,
      place: { at, isPlaying: false },
      consoles: consoles !== undefined && run.end === at ? consoles : { tabs: [], front: 0 },
      marks: marks.filter((mark) => mark.at <= at),
      digests: digests.filter((digest) => digest.at <= at),
      ...(clients && { clients }),
    },
  };
}
