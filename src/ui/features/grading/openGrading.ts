/** Opens the grading dialog, and adds documents to it. */
import {
  type Assignment,
  findLinks,
  MAX_DOCUMENT_LINK_CHARACTERS,
  type Received,
  readDocuments,
} from '../../../assignments/index.ts';
import { utf8Encode } from '../../../base/index.ts';
import { ENGLISH, gradingMessages, loadMessages, type Messages } from '../../../i18n/index.ts';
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

const END_LENGTH = 10;

const sessions = new WeakMap<AppServices, GradingSession>();

export function gradingSessionOf(app: AppServices): GradingSession {
  const known = sessions.get(app);
  if (known !== undefined) return known;
  const session = createGradingSession(async (tasks) => (await loadGraders()).startGraders(tasks));
  sessions.set(app, session);
  window.addEventListener('beforeunload', (event) => {
    if (session.hasUnsavedResults()) event.preventDefault();
  });
  return session;
}

export async function openGrading(app: AppServices, input: GradingInput = {}): Promise<void> {
  const { assignment, link } = input;
  const session = gradingSessionOf(app);
  const received = [...(input.received ?? [])];
  if (link !== undefined) {
    const messages = await loadMessages(app.settings.getState().language).catch(() => ENGLISH);
    received.push(...readLinks(session, link, messages));
  }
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

/** A link has no file name. It is named after its student or, if it is damaged, after its end, which a search finds in the mail. */
export function readLinks({ store }: GradingSession, text: string, messages: Messages): readonly Received[] {
  const texts = gradingMessages(messages);
  const before = store.getState().received.filter(({ isLink }) => isLink).length;
  const links = findLinks(text, MAX_DOCUMENT_LINK_CHARACTERS);
  return readDocuments(utf8Encode(text)).map((read, i) => {
    const name = read.ok && read.value.type === 'submission' ? read.value.submission.name : undefined;
    return { source: texts.link(before + i + 1, name ?? `…${links[i]?.[0]?.slice(-END_LENGTH) ?? ''}`), read, isLink: true };
  });
}
