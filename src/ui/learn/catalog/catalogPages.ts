/** Builds the pages of Learn for a path, all lessons and practice: sections of rows, with their texts, progress and actions. */
import type { Language, Messages } from '../../../i18n/index.ts';
import {
  CHAPTERS,
  DRILLS,
  type LessonSummary,
  lessonsOf,
  numberedTitle,
  PATHS,
  type PathId,
  SCENES,
  TOPIC_IDS,
  type TopicId,
} from '../../../lessons/index.ts';
import { EXERCISE_KINDS, type ExerciseKind } from '../../../practice/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import { listSwitches } from '../../components/unsafe/switchTable.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { type ContentLink, EXHIBITS } from '../../core/stores/overlay.ts';
import { isInProgress, type ProgressByLesson } from '../../persistence/courseProgress.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { pathChoice, titleInCourse } from '../lessons/storedPath.ts';
import { openContent } from '../openContent.ts';
import { openPractice, practiceOf, scoreOf } from '../practice/state/practiceStore.ts';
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
  readonly exercise?: ExerciseKind;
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

const EXERCISES: Readonly<Record<TopicId, readonly ExerciseKind[]>> = {
  replication: ['append', 'commit'],
  elections: ['vote', 'termAndRole', 'electable'],
  logSafety: ['possible', 'safe'],
  partitions: ['history'],
  dataModel: ['keyMetadata', 'get', 'watch', 'txn'],
  operations: [],
};

/** Opening a lesson of a path chooses that path; looking at it does not. @param path omitted: all lessons, by topic */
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
      title: path ? numberedTitle(lesson, language, path) : titleInCourse(lesson, language),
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

export function practicePage(context: CatalogContext): CatalogPage {
  const { app, messages, language } = context;
  const texts = messages.catalog;
  const { open } = app.overlay.getState();
  const scenes = SCENES.map(({ id, title, text }) => ({
    ...linkedRow(app, 'scene', id, title[language]),
    description: plainText(language, text),
  }));
  const exhibits = EXHIBITS.map((id) => ({ id, title: messages.exhibits[id].title, open: () => open('exhibit', { exhibit: id }) }));
  const switches = TOPIC_IDS.flatMap((id) => listSwitches(({ topic }) => topic === id, 'position'));
  const lab = [
    { id: 'lab', title: messages.topbar.labCommand.text, open: () => open('lab') },
    linkedRow(app, 'lab', 'mystery', messages.mystery.title),
    ...labRows(context, switches),
  ];
  return {
    ...texts.practice,
    sections: [
      { ...texts.exercises, rows: exerciseRows(context) },
      { ...texts.drills, rows: drillRows(context) },
      { ...texts.scenes, rows: scenes },
      { ...texts.exhibits, rows: exhibits },
      { ...texts.labRuns, rows: lab },
    ],
  };
}

function exerciseRows({ app, messages: { catalog, practice } }: CatalogContext): readonly CatalogRow[] {
  const { results } = practiceOf(app).getState();
  const row = (id: string, title: string, kinds: readonly ExerciseKind[]): CatalogRow => ({
    id,
    title,
    link: { kind: 'practice', id: kinds.join(',') },
    open: () => openPractice(app, kinds),
  });
  const byTopic = TOPIC_IDS.flatMap((topic) => {
    const rows = EXERCISES[topic].map((kind) => {
      const answers = results.filter((result) => result.kind === kind);
      const score = answers.length > 0 && practice.score(...scoreOf(answers));
      return { ...row(kind, practice.kinds[kind], [kind]), exercise: kind, details: [score, catalog.topics[topic]] };
    });
    return rows.length > 1 ? [...rows, row(topic, catalog.mixedInTopic(catalog.topics[topic]), EXERCISES[topic])] : rows;
  });
  return [row('practice', catalog.mixed, EXERCISE_KINDS), ...byTopic];
}

function drillRows({ app, messages: { catalog }, language, progress }: CatalogContext): readonly CatalogRow[] {
  return DRILLS.map(({ id, title, minutes }) => ({
    ...linkedRow(app, 'drill', id, title[language]),
    details: [progress[id]?.isMet === true && catalog.isDone, catalog.minutes(minutes)],
  }));
}

function labRows({ app, messages }: CatalogContext, switches: readonly UnsafeSwitch[]): readonly CatalogRow[] {
  return switches.map((id) => linkedRow(app, 'lab', id, messages.lab.switches[id].title));
}

function linkedRow(app: AppServices, kind: ContentLink['kind'], id: string, title: string): CatalogRow {
  return { id, title, link: { kind, id }, open: () => void openContent(app, { kind, id }) };
}
