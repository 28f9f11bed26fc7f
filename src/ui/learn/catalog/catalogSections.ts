/** Turns the content of a topic or path into rows, one section for each kind, with their texts, progress and actions. */
import type { Language, Messages } from '../../../i18n/index.ts';
import { CHAPTERS, numberedTitle, SCENES } from '../../../lessons/index.ts';
import type { ExerciseKind } from '../../../practice/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { ContentLink } from '../../core/stores/overlay.ts';
import { isInProgress, type ProgressByLesson } from '../../persistence/courseProgress.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { chosenPath, titleInCourse } from '../lessons/storedPath.ts';
import { openContent } from '../openContent.ts';
import { openPractice, practiceOf, scoreOf } from '../practice/practiceStore.ts';
import type { CatalogContent } from './topics.ts';

export interface CatalogRow {
  readonly id: string;
  readonly title: string;
  /** Minutes and progress. */
  readonly details?: readonly (string | false)[];
  readonly description?: string;
  /** Present if a URL can open it. */
  readonly link?: { readonly kind: ContentLink['kind'] | 'practice'; readonly id: string };
  readonly open: () => void;
  /** Present for a lesson in progress. */
  readonly restart?: () => void;
  readonly exercise?: ExerciseKind;
}

interface CatalogSection {
  readonly title: string;
  readonly about: string;
  readonly rows: readonly CatalogRow[];
}

export function catalogSections(
  app: AppServices,
  messages: Messages,
  language: Language,
  content: CatalogContent,
  progress: ProgressByLesson,
): readonly CatalogSection[] {
  const { chapter = 0, lessons, drills = [], exercises = [], scenes = [], exhibits = [], switches } = content;
  const texts = messages.catalog;
  const practice = messages.practice;
  const { minutes } = texts;
  const chapterTitle = CHAPTERS[chapter - 1]?.[language];
  const linked = (kind: ContentLink['kind'], id: string) => ({
    id,
    link: { kind, id },
    open: () => void openContent(app, { kind, id }),
  });

  const lessonRows = lessons.map((lesson): CatalogRow => {
    const { id } = lesson;
    const { isDone = false, isMet = false } = progress[id] ?? {};
    const isStarted = isInProgress(progress[id]);
    return {
      id,
      title: chapter === 0 ? numberedTitle(lesson, language, chosenPath()) : titleInCourse(lesson, language),
      details: [isDone && texts.isDone, isStarted && texts.inProgress, isMet && texts.challengeSolved, minutes(lesson.minutes)],
      link: { kind: 'lesson', id },
      open: () => void openLesson(app, id, { step: 'stored' }),
      ...(isStarted && { restart: () => void openLesson(app, id, { step: 0 }) }),
    };
  });

  const practiceWith = (kinds: readonly ExerciseKind[]): Pick<CatalogRow, 'link' | 'open'> => ({
    link: { kind: 'practice', id: kinds.join(',') },
    open: () => openPractice(app, kinds),
  });
  function exerciseRow(kind: ExerciseKind): CatalogRow {
    const { results } = practiceOf(app).getState();
    const answers = results.filter((result) => result.kind === kind);
    const score = answers.length > 0 && practice.score(...scoreOf(answers));
    return { id: kind, exercise: kind, title: practice.kinds[kind], details: [score], ...practiceWith([kind]) };
  }
  const mixedRow: CatalogRow = { id: 'mixed', title: texts.mixedInTopic, ...practiceWith(exercises) };

  const sections: readonly CatalogSection[] = [
    { ...texts.lessons, ...(chapterTitle !== undefined && { about: texts.chapter(chapter, chapterTitle) }), rows: lessonRows },
    {
      ...texts.drills,
      rows: drills.map((drill) => ({
        ...linked('drill', drill.id),
        title: drill.title[language],
        details: [progress[drill.id]?.isMet === true && texts.isDone, minutes(drill.minutes)],
      })),
    },
    { ...texts.exercises, rows: [...exercises.map(exerciseRow), ...(exercises.length > 1 ? [mixedRow] : [])] },
    {
      ...texts.scenes,
      rows: SCENES.filter(({ id }) => scenes.includes(id)).map(({ id, title, text }) => ({
        ...linked('scene', id),
        title: title[language],
        description: plainText(language, text),
      })),
    },
    {
      ...texts.exhibits,
      rows: exhibits.map((exhibit) => ({
        id: exhibit,
        title: messages.exhibits[exhibit].title,
        open: () => app.overlay.getState().open('exhibit', { exhibit }),
      })),
    },
    { ...texts.labRuns, rows: switches.map((id) => ({ ...linked('lab', id), title: messages.lab.switches[id].title })) },
  ];
  return sections.filter(({ rows }) => rows.length > 0);
}
