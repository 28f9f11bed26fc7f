/** Builds the three groups of Learn's Practice page, which list all content except the lessons and the article. */
import { LESSONS_WITH_CHALLENGE, SCENES, TOPIC_IDS, type TopicId } from '../../../lessons/index.ts';
import { EXERCISE_KINDS, type ExerciseKind } from '../../../practice/index.ts';
import { listSwitches } from '../../components/unsafe/switchTable.ts';
import { EXHIBITS } from '../../core/stores/overlay.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { openBuiltInChallenge } from '../challenge/openChallenge.ts';
import { openPractice, practiceOf, scoreOf } from '../practice/state/practiceStore.ts';
import { type CatalogContext, type CatalogRow, drillRows, labRows, linkedRow } from './catalogPages.ts';

/** The content of one kind, such as the drills. */
interface PracticeKind {
  readonly title: string;
  readonly about: string;
  /** Names the kind in a row, while the group shows a few rows of each kind. */
  readonly label: string;
  readonly rows: readonly CatalogRow[];
}

export interface PracticeGroup {
  readonly title: string;
  readonly kinds: readonly PracticeKind[];
}

const EXERCISES: Readonly<Record<TopicId, readonly ExerciseKind[]>> = {
  replication: ['append', 'commit'],
  elections: ['vote', 'termAndRole', 'electable'],
  logSafety: ['possible', 'safe'],
  partitions: ['history'],
  dataModel: ['keyMetadata', 'get', 'watch', 'txn'],
  operations: [],
};

export function practiceGroups(context: CatalogContext): readonly PracticeGroup[] {
  const texts = context.messages.catalog;
  return [
    { title: texts.groups.answer, kinds: [{ ...texts.exercises, rows: exerciseRows(context) }] },
    {
      title: texts.groups.solve,
      kinds: [
        { ...texts.challenges, rows: challengeRows(context) },
        { ...texts.drills, rows: drillRows(context) },
        { ...texts.mysteries, rows: [linkedRow(context.app, 'lab', 'mystery', context.messages.mystery.title)] },
      ],
    },
    {
      title: texts.groups.explore,
      kinds: [
        { ...texts.scenes, rows: sceneRows(context) },
        { ...texts.exhibits, rows: exhibitRows(context) },
        { ...texts.labRuns, rows: allLabRows(context) },
      ],
    },
  ];
}

/** The mixed exercises come first, so that the first few rows name the topics. */
function exerciseRows({ app, messages: { catalog, practice } }: CatalogContext): readonly CatalogRow[] {
  const { results } = practiceOf(app).getState();

  function row(id: string, title: string, kinds: readonly ExerciseKind[], topic?: TopicId): CatalogRow {
    const answers = results.filter(({ kind }) => kinds.includes(kind));
    return {
      id,
      title,
      details: [answers.length > 0 && practice.score(...scoreOf(answers)), topic !== undefined && catalog.topics[topic]],
      link: { kind: 'practice', id: kinds.join(',') },
      open: () => openPractice(app, kinds),
    };
  }

  const mixedTopics = TOPIC_IDS.filter((topic) => EXERCISES[topic].length > 1);
  return [
    row('practice', catalog.mixed, EXERCISE_KINDS),
    ...mixedTopics.map((topic) => row(topic, catalog.mixedInTopic(catalog.topics[topic]), EXERCISES[topic])),
    ...TOPIC_IDS.flatMap((topic) => EXERCISES[topic].map((kind) => row(kind, practice.kinds[kind], [kind], topic))),
  ];
}

function challengeRows({ app, messages, language, progress }: CatalogContext): readonly CatalogRow[] {
  return LESSONS_WITH_CHALLENGE.map(({ id, title }) => ({
    id: `challenge-${id}`,
    title: title[language],
    details: [progress[id]?.isMet === true && messages.catalog.isDone],
    open: () => void openBuiltInChallenge(app, { kind: 'lesson', id }).catch(app.actions.reportChunkError),
  }));
}

function sceneRows({ app, language }: CatalogContext): readonly CatalogRow[] {
  return SCENES.map(({ id, title, text }) => ({
    ...linkedRow(app, 'scene', id, title[language]),
    description: plainText(language, text),
  }));
}

function exhibitRows({ app, messages }: CatalogContext): readonly CatalogRow[] {
  const { open } = app.overlay.getState();
  return EXHIBITS.map((id) => ({ id, title: messages.exhibits[id].title, open: () => open('exhibit', { exhibit: id }) }));
}

function allLabRows(context: CatalogContext): readonly CatalogRow[] {
  const { app, messages } = context;
  const switches = TOPIC_IDS.flatMap((id) => listSwitches(({ topic }) => topic === id, 'position'));
  return [
    { id: 'lab', title: messages.topbar.labCommand.text, open: () => app.overlay.getState().open('lab') },
    ...labRows(context, switches),
  ];
}
