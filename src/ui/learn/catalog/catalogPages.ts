/** Builds the pages of Learn for a path and for all lessons: sections of rows, with their texts, progress and actions. */
import type { Language, Messages } from '../../../i18n/index.ts';
import { CHAPTERS, DRILLS, type LessonSummary, lessonsOf, PATHS, type PathId } from '../../../lessons/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { ContentLink } from '../../core/stores/overlay.ts';
import { isInProgress, type ProgressByLesson } from '../../persistence/courseProgress.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { pathChoice } from '../lessons/storedPath.ts';
import { openContent } from '../openContent.ts';
import { nextLesson } from './nextLesson.ts';

export interface CatalogRow {
  readonly id: string;
  readonly title: string;
  /** Minutes and progress. */
  readonly details?: readonly (string | false)[];
  readonly description?: string | undefined;
  /** Present if a URL can open it. */
  readonly link?: { readonly kind: ContentLink['kind'] | 'practice'; readonly id: string };
  readonly open: () => void;
  /** Present for a lesson in progress. */
  readonly restart?: () => void;
}

export interface CatalogPage {
  readonly name: string;
  readonly about?: string;
  /** The user's progress. */
  readonly summary?: string;
  /** The primary button: Start or Continue. */
  readonly next?: Pick<CatalogRow, 'title' | 'open'> | undefined;
  readonly sections?: readonly { readonly title: string; readonly about?: string; readonly rows: readonly CatalogRow[] }[];
}

export interface CatalogContext {
  readonly app: AppServices;
  readonly messages: Messages;
  readonly language: Language;
  readonly progress: ProgressByLesson;
}

/**
 * Opening a lesson of a path chooses that path; looking at it does not.
 * @param path omitted: all lessons, by topic
 */
export function lessonsPage(context: CatalogContext, path?: PathId): CatalogPage {
  const { app, messages, language, progress } = context;
  const texts = messages.catalog;
  const questions: Readonly<Record<string, string>> = texts.questions;
  const lessons = lessonsOf(path);
  const next = nextLesson(lessons, progress);
  const doneCount = lessons.filter(({ id }) => progress[id]?.isDone).length;
  const totalMinutes = lessons.reduce((sum, { minutes }) => sum + minutes, 0);

  function open(id: string, step: 0 | 'stored', choice: PathId | 'all' | undefined): void {
    if (choice !== undefined) pathChoice.write(choice);
    void openLesson(app, id, { step });
  }

  function rowOf(lesson: LessonSummary): CatalogRow {
    const { id } = lesson;
    const { isDone = false, isMet = false } = progress[id] ?? {};
    const isStarted = isInProgress(progress[id]);
    return {
      id,
      title: lesson.title[language],
      description: questions[id],
      details: [
        isDone && texts.isDone,
        isStarted && texts.inProgress,
        isMet && texts.challengeSolved,
        texts.minutes(lesson.minutes),
      ],
      link: { kind: 'lesson', id },
      open: () => open(id, 'stored', path),
      ...(isStarted && { restart: () => open(id, 0, path) }),
    };
  }

  const sections = path
    ? [
        { ...texts.lessons, rows: lessons.map(rowOf) },
        { ...texts.drills, rows: PATHS[path].hasDrills ? drillRows(context) : [] },
        { ...texts.labRuns, rows: labRows(context, PATHS[path].switches) },
      ]
    : CHAPTERS.map((title, i) => ({ title: title[language], rows: lessons.filter(({ chapter }) => chapter === i + 1).map(rowOf) }));
  return {
    ...(path ? texts.paths[path] : texts.wholeCourse),
    summary: texts.summary(doneCount, lessons.length, totalMinutes),
    next: next && {
      title: (doneCount > 0 || isInProgress(progress[next.id]) ? texts.continue : texts.start)(next.title[language]),
      open: () => open(next.id, 'stored', path ?? 'all'),
    },
    sections: sections.filter(({ rows }) => rows.length > 0),
  };
}

export function drillRows({ app, messages: { catalog }, language, progress }: CatalogContext): readonly CatalogRow[] {
  return DRILLS.map(({ id, title, minutes }) => ({
    ...linkedRow(app, 'drill', id, title[language]),
    details: [progress[id]?.isMet === true && catalog.isDone, catalog.minutes(minutes)],
  }));
}

export function labRows({ app, messages }: CatalogContext, switches: readonly UnsafeSwitch[]): readonly CatalogRow[] {
  return switches.map((id) => linkedRow(app, 'lab', id, messages.lab.switches[id].title));
}

export function linkedRow(app: AppServices, kind: ContentLink['kind'], id: string, title: string): CatalogRow {
  return { id, title, link: { kind, id }, open: () => void openContent(app, { kind, id }) };
}
