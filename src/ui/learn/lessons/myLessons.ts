/** Joins drafts, compiled lessons and received lessons into the rows of My lessons, and has their actions. */
import type { OwnLesson } from '../../../assignments/index.ts';
import type { Language, Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { keptLessons, ownLessons, receivedLessons } from '../../persistence/storedLessons.ts';
import { beginClass } from '../classroom/classroomController.ts';
import { openNotes } from '../classroom/notesWindow.ts';
import { deleteDraft, type LessonDraft, listDrafts, storeDraft } from '../editor/lessonDrafts.ts';
import { hasEditorTools } from '../editor/loadEditorTools.ts';
import { openLesson } from './openLesson.ts';
import { versionOf } from './player/lessonVersion.ts';

export interface MyLesson {
  readonly key: string;
  /** `draft`: it has never compiled, or a later draft has the same lesson id. `tabOnly`: received, but not kept. */
  readonly kind: 'own' | 'draft' | 'received' | 'tabOnly';
  readonly lesson?: OwnLesson | undefined;
  readonly draft?: LessonDraft;
}

const isSame = (a: OwnLesson, b: OwnLesson) => a.id === b.id && versionOf(a).digest === versionOf(b).digest;

/** Own lessons come first. Of a received one, the version that this tab opened last is listed. */
export function myLessons(): readonly MyLesson[] {
  const [drafts, own, kept] = [listDrafts(), ownLessons.all(), keptLessons.all()];
  const draftOf = ({ id }: OwnLesson) => drafts.find(({ lessonId }) => lessonId === id);
  const received = [...receivedLessons.all(), ...kept].filter((lesson) => !own.some((each) => isSame(each, lesson)));
  return [
    ...drafts.map((draft): MyLesson => {
      const lesson = own.find((each) => draftOf(each) === draft);
      return { key: draft.id, kind: lesson ? 'own' : 'draft', lesson, draft };
    }),
    ...own.filter((lesson) => !draftOf(lesson)).map((lesson): MyLesson => ({ key: lesson.id, kind: 'own', lesson })),
    ...received
      .filter(({ id }, i) => received.findIndex((each) => each.id === id) === i)
      .map((lesson): MyLesson => {
        const isKept = kept.some((each) => isSame(each, lesson));
        return { key: `received ${lesson.id}`, kind: isKept ? 'received' : 'tabOnly', lesson };
      }),
  ];
}

export function titleOf({ lesson, draft }: MyLesson, messages: Messages, language: Language): string {
  return lesson?.title[language] || draft?.title || messages.lessonEditor.untitled;
}

/** Those that the page offers now. They must be called from a click or a key press, because Present opens a window. */
export function actionsOf(app: AppServices, { lesson, draft }: MyLesson) {
  const { isPhone, isProjected } = app.arrangement.getState();
  const { isInAssignment } = app.runs.getState();
  const { open, close } = app.overlay.getState();
  const canTeach = !isPhone && !isInAssignment;
  const canEdit = canTeach && !isProjected && hasEditorTools() && disclosureOf(app).internals;
  function start(played: OwnLesson, step: 0 | 'stored'): void {
    close('lessonEditor');
    // An id prefers the assignment's copy, which gives no answer away.
    void openLesson(app, isInAssignment ? played.id : played, { step });
  }
  function present(played: OwnLesson): void {
    start(played, 0);
    openNotes(beginClass(app));
  }
  const actions = [
    lesson && { id: 'play' as const, run: () => start(lesson, 'stored') },
    lesson && canTeach && { id: 'present' as const, run: () => present(lesson) },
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
      .filter((each) => lesson && (isOwn ? isSame(each, lesson) : list !== ownLessons && each.id === lesson.id))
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
