/** Chooses the dialog of the Share button: a teacher's lesson is shared whole, and anything else as a run. */

import { useState } from 'react';
import { isOwnLessonId } from '../../base/index.ts';
import { useApp } from '../core/appContext.tsx';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { ShareDialog } from '../features/share/ShareDialog.tsx';
import type { ShareLessonProps } from '../learn/assignments/ShareLessonDialog.tsx';
import { loadedLessonViews } from '../learn/lessons/openLesson.ts';

const ShareLessonDialog = lazyComponent<ShareLessonProps>(
  () => import('../learn/assignments/ShareLessonDialog.tsx').then((m) => m.ShareLessonDialog),
  ShareDialog,
);

export function ShareOverlay() {
  const app = useApp();
  const [lesson, setLesson] = useState(() => loadedLessonViews()?.lessonPlayerOf(app).store.getState().current?.lesson);
  if (lesson === undefined || !isOwnLessonId(lesson.id)) return <ShareDialog />;
  return <ShareLessonDialog lesson={lesson} onShareRun={() => setLesson(undefined)} />;
}
