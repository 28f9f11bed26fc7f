/** Opens the grading dialog, and adds documents to it. */
import { type Assignment, type Received, readDocuments } from '../../../assignments/index.ts';
import { utf8Encode } from '../../../base/index.ts';
import { loadGraders } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { loadAssignment } from '../../persistence/storedAssignments.ts';
import { createGradingSession, type GradingSession } from './gradingSession.ts';

export interface GradingInput {
  /** The assignment to grade against. By default, the one that most submissions are for. */
  readonly assignment?: Assignment;
  /** A link, or its fragment. */
  readonly link?: string;
  /** Documents that have been read already. */
  readonly received?: readonly Received[];
}

const sessions = new WeakMap<AppServices, GradingSession>();

export function gradingSessionOf(app: AppServices): GradingSession {
  const session = sessions.get(app) ?? createGradingSession(async (tasks) => (await loadGraders()).startGraders(tasks));
  sessions.set(app, session);
  return session;
}

export async function openGrading(app: AppServices, input: GradingInput = {}): Promise<void> {
  const { assignment, link } = input;
  const session = gradingSessionOf(app);
  const received = [...(input.received ?? [])];
  if (link !== undefined) received.push(...readLinks(session, link));
  if (assignment !== undefined) session.choose(assignment);
  const wanted = new Set(
    received.flatMap(({ read }) => (read.ok && read.value.type === 'submission' ? read.value.submission.assignment : [])),
  );
  session.add(
    received,
    [...wanted].flatMap((digest) => loadAssignment(digest) ?? []),
  );
  app.overlay.getState().open('grading');
}

/** Links have no names, so they are numbered: `#1`, `#2`. */
export function readLinks({ store }: GradingSession, text: string): readonly Received[] {
  const before = store.getState().received.filter(({ source }) => /^#\d+$/.test(source)).length;
  return readDocuments(utf8Encode(text)).map((read, i) => ({ source: `#${before + i + 1}`, read }));
}
