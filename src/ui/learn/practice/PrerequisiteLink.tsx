/** Names the lesson that prepares for an exercise, and opens it. */
import type { ExerciseKind } from '../../../practice/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { readProgress } from '../../persistence/courseProgress.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { prerequisiteOf } from '../lessons/prerequisites.ts';
import styles from './PrerequisiteLink.module.css';

interface PrerequisiteLinkProps {
  readonly kind: ExerciseKind;
  /** Closes the dialog, before the lesson opens. */
  readonly onLeave: () => void;
}

export function PrerequisiteLink({ kind, onLeave }: PrerequisiteLinkProps) {
  const app = useApp();
  const texts = useMessages().practice;
  const language = useLanguage();
  const lesson = prerequisiteOf(kind);
  const isDone = readProgress()[lesson.id]?.isDone;
  function open(): void {
    onLeave();
    void openLesson(app, lesson.id, { step: 'stored' });
  }
  return (
    <button type="button" className={styles.link} data-prerequisite={lesson.id} onClick={open}>
      {isDone ? texts.finishedPrerequisite : texts.prerequisite}
      <u>{lesson.title[language]}</u>
    </button>
  );
}
