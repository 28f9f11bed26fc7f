/** Opens the grading dialog, and adds documents to it. */

import type { Assignment, Received } from '../../../../assignments/index.ts';
import { inputOfText, readInputs } from '../../../../assignments/inputs/index.ts';
import { loadMessages, type Messages } from '../../../../i18n/index.ts';
import { loadGraders } from '../../../../workers/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { perApp } from '../../../core/perApp.ts';
import { guardUnload } from '../../../persistence/guardUnload.ts';
import { loadAssignment } from '../../../persistence/storedAssignments.ts';
import { createGradingSession, type GradingSession } from './gradingSession.ts';

interface GradingInput {
  /** The assignment to grade against. By default, the one that most submissions are for. */
  readonly assignment?: Assignment;
  /** A link, or its fragment. */
  readonly link?: string;
  /** Documents that have been read already. */
  readonly received?: readonly Received[];
}

export const gradingSessionOf = perApp((): GradingSession => {
  const session = createGradingSession(async (tasks) => (await loadGraders()).startGraders(tasks));
  guardUnload(() => session.hasUnsavedResults());
  return session;
});

export async function openGrading(app: AppServices, input: GradingInput = {}): Promise<void> {
  const { assignment, link } = input;
  const session = gradingSessionOf(app);
  const received = [...(input.received ?? [])];
  if (link !== undefined) {
    const messages = await loadMessages(app.settings.getState().language).catch(() => loadMessages('en'));
    received.push(...(await readLinks(session, link, messages)));
  }
  if (assignment !== undefined) session.choose(assignment);
  const referencedDigests = new Set(
    received.flatMap(({ read }) => (read.ok && read.value.type === 'submission' ? read.value.submission.assignment : [])),
  );
  session.add(
    received,
    [...referencedDigests].flatMap((digest) => loadAssignment(digest) ?? []),
  );
  app.overlay.getState().open('grading');
}

/** A link has no file name. It is named after its student or, if it is damaged, after its end, which a search finds in the mail. */
export async function readLinks({ store }: GradingSession, text: string, messages: Messages): Promise<readonly Received[]> {
  const texts = messages.grading;
  const received = await readInputs([inputOfText(texts.pasted, text)]);
  let number = store.getState().received.filter(({ isLink }) => isLink).length;
  return received.map((each) => {
    const { read, role, linkEnd } = each;
    if (linkEnd === undefined || role === 'quoted') return each;
    const detail = read.ok && read.value.type === 'submission' ? read.value.submission.name : `…${linkEnd}`;
    return { ...each, source: texts.link(++number, detail), isLink: true };
  });
}
