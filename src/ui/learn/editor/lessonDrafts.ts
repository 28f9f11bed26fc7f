/** Persists the YAML of the teacher's lessons in localStorage. */
import { number, objectOf, optional, string } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { followLessonId } from '../../persistence/storedDraft.ts';
import { listBy } from '../../persistence/storedRecord.ts';
import { removeOwnLesson } from '../lessons/ownLessons.ts';

const parseDraft = objectOf({
  id: string,
  text: string,
  /** Of the last version that played; until then, the title is a file's name or empty. */
  title: string,
  lessonId: optional(string),
  /** Milliseconds since 1970. */
  savedAt: number,
});
const record = WEB_STORAGE.lessonDrafts.open(parseDraft, { layout: listBy('id'), warnsOnUnload: true });

export type LessonDraft = ReturnType<typeof parseDraft>;

export function randomId(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))].map((byte) => String.fromCharCode(97 + (byte % 26))).join('');
}

/** The newest first. */
export function listDrafts(): readonly LessonDraft[] {
  return record
    .entries()
    .map(([, draft]) => draft)
    .sort((a, b) => b.savedAt - a.savedAt);
}

export function isStored({ id }: LessonDraft): boolean {
  return record.isStored(id);
}

export function storeDraft(draft: LessonDraft): LessonDraft {
  record.write(draft, draft.id);
  return draft;
}

/** Returns the existing draft if one has this text. */
export function addDraft(text: string, title = ''): LessonDraft {
  return listDrafts().find((draft) => draft.text === text) ?? storeDraft({ id: randomId(), text, title, savedAt: Date.now() });
}

/** If another tab has edited the draft meanwhile, its version stays, and this one becomes a new draft. */
export function changeDraft(draft: LessonDraft, change: Partial<LessonDraft>): LessonDraft {
  const hasConflict = listDrafts().some(({ id, text }) => id === draft.id && text !== draft.text);
  const changed = storeDraft({ ...draft, ...change, id: hasConflict ? randomId() : draft.id, savedAt: Date.now() });
  if (!hasConflict) moveLesson(draft.lessonId, changed.lessonId);
  return changed;
}

/** A lesson's id changes with its `id` or, without one, with its title. */
function moveLesson(oldId: string | undefined, newId: string | undefined): void {
  if (oldId === undefined || newId === undefined || oldId === newId) return;
  // The lesson under the old id was compiled from this draft, even if an earlier draft has that id too.
  removeOwnLesson(oldId);
  const isOldIdShared = listDrafts().some(({ lessonId }) => lessonId === oldId);
  followLessonId(oldId, newId, isOldIdShared);
}

/** Its compiled lesson stays. */
export function deleteDraft({ id }: LessonDraft): void {
  record.write(undefined, id);
}
