/** Persists the YAML of the teacher's lessons in localStorage. Each change rereads the list, which other tabs share. */
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { removeOwnLesson } from '../lessons/ownLessons.ts';

export interface LessonDraft {
  readonly id: string;
  readonly text: string;
  /** Of the last version that compiled; until then, the title is a file's name or empty. */
  readonly title: string;
  readonly lessonId?: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
}

/** The drafts that could not be stored. They last as long as the page, which asks before it unloads. */
const unstored = new Map<string, LessonDraft>();

const confirmUnload = (event: Event) => unstored.size > 0 && event.preventDefault();

export function randomId(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))].map((byte) => String.fromCharCode(97 + (byte % 26))).join('');
}

function storedDrafts(): readonly LessonDraft[] {
  const stored = WEB_STORAGE.lessonDrafts.read();
  return Array.isArray(stored)
    ? stored.filter((draft) => [draft?.id, draft?.text, draft?.title].every((field) => typeof field === 'string'))
    : [];
}

/** The newest first. */
export function listDrafts(): readonly LessonDraft[] {
  return [...unstored.values(), ...storedDrafts().filter(({ id }) => !unstored.has(id))].sort((a, b) => b.savedAt - a.savedAt);
}

export function isStored({ id }: LessonDraft): boolean {
  return !unstored.has(id);
}

export function storeDraft(draft: LessonDraft): LessonDraft {
  if (WEB_STORAGE.lessonDrafts.write([draft, ...storedDrafts().filter(({ id }) => id !== draft.id)])) unstored.delete(draft.id);
  else {
    unstored.set(draft.id, draft);
    window.addEventListener('beforeunload', confirmUnload);
  }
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
  if (changed.lessonId !== draft.lessonId) removeUnusedLesson(draft.lessonId);
  return changed;
}

export function deleteDraft({ id, lessonId }: LessonDraft): void {
  unstored.delete(id);
  WEB_STORAGE.lessonDrafts.write(storedDrafts().filter((draft) => draft.id !== id));
  removeUnusedLesson(lessonId);
}

/** Homework offers the compiled lessons, so none should outlive its last draft. */
function removeUnusedLesson(id: string | undefined): void {
  if (id !== undefined && !listDrafts().some(({ lessonId }) => lessonId === id)) removeOwnLesson(id);
}
