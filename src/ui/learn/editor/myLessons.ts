/** Joins the drafts and the stored lessons into the rows of My lessons, and has their actions. */
import { flushSync } from 'react-dom';
import type { OwnLesson } from '../../../assignments/index.ts';
import type { Language, Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { keptLessons, ownLessons, receivedLessons } from '../../persistence/storedLessons.ts';
import { beginClass } from '../classroom/classSession.ts';
import { openNotes } from '../classroom/notesWindow.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { isSameLesson, listStoredLessons, type StoredLesson } from '../lessons/ownLessons.ts';
import { deleteDraft, type LessonDraft, listDrafts, storeDraft } from './lessonDrafts.ts';
import { hasEditorTools } from './loadEditorTools.ts';

export interface MyLesson {
  readonly key: string;
  /** `draft`: it has never compiled, or a later draft has the same lesson id. */
  readonly kind: StoredLesson['kind'] | 'draft';
  readonly lesson?: OwnLesson;
  readonly draft?: LessonDraft;
}

/** Drafts come first, the latest with its compiled lesson. */
export function myLessons(): readonly MyLesson[] {
  const drafts = listDrafts();
  const stored = listStoredLessons();
  const draftOf = ({ kind, lesson }: StoredLesson) => kind === 'own' && drafts.find(({ lessonId }) => lessonId === lesson.id);
  return [
    ...drafts.map((draft): MyLesson => ({ kind: 'draft', ...stored.find((row) => draftOf(row) === draft), key: draft.id, draft })),
    ...stored.filter((row) => !draftOf(row)),
  ];
}

export function titleOf({ lesson, draft }: MyLesson, messages: Messages, language: Language): string {
  return lesson?.title[language] || draft?.title || messages.lessonEditor.untitled;
}

/**
 * The row's available actions: Play, Present and Edit. They must be called from a click or a key press, because Present opens a
 * window.
 */
export function actionsOf(app: AppServices, { lesson, draft }: MyLesson) {
  const { isPhone, isProjected } = app.arrangement.getState();
  const { isInAssignment } = app.runs.getState();
  const { open, close } = app.overlay.getState();
  const canTeach = !isPhone && !isInAssignment;
  const canEdit = canTeach && !isProjected && hasEditorTools() && disclosureOf(app).internals;
  function play(played: OwnLesson): void {
    // A closing editor may open its own lesson, so that has to happen first.
    flushSync(() => close('lessonEditor'));
    // An id prefers the assignment's copy, which gives no answer away.
    void openLesson(app, isInAssignment ? played.id : played, { step: 'stored' });
  }
  const actions = [
    lesson && { id: 'play' as const, run: () => play(lesson) },
    lesson && canTeach && { id: 'present' as const, run: () => void openNotes(beginClass(app, lesson)) },
    draft && canEdit && { id: 'edit' as const, run: () => open('lessonEditor', { draftId: draft.id }) },
  ];
  return actions.flatMap((action) => action || []);
}

/** @returns a function that undoes it */
export function removeMyLesson({ kind, lesson, draft }: MyLesson): () => void {
  const isOwn = kind === 'own';
  const copies = [ownLessons, keptLessons, receivedLessons].flatMap((list) =>
    list
      .all()
      .filter((each) => lesson && (isOwn ? isSameLesson(each, lesson) : list !== ownLessons && each.id === lesson.id))
      .map((copy) => ({ list, copy, key: list.keyOf(copy) })),
  );
  if (draft) deleteDraft(draft);
  for (const { list, key } of copies) list.remove(key);
  return () => {
    // Another tab may have stored it again meanwhile.
    if (draft && !listDrafts().some(({ id }) => id === draft.id)) storeDraft(draft);
    for (const { list, copy, key } of copies.toReversed()) if (!list.has(key)) list.put(copy);
  };
}
