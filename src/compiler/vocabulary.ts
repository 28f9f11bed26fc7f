/** The keys and words that may stand at each place of a lesson, for the editor's completion and indentation. */
import { ACTION_KINDS, NETWORK_NAMES, PICTURE_PARTS, QUICK_ACTIONS, SCENARIO_KEYS, TOPICS, VIEW_NAMES } from '../runs/index.ts';
import { DRAW_PRESETS } from './drawKey.ts';
import { ACTION_WORDS } from './parseDoLines.ts';
import { CHALLENGE_KEYS, LESSON_KEYS, MISS_KEYS, TASK_KEYS } from './readLessonFile.ts';
import { ANSWER_KEYS, LANGUAGE_KEYS, STEP_OPTIONS } from './readSteps.ts';
import { RUNBOOK_KEYS, RUNBOOK_STEP_KEYS } from './runbookKey.ts';
import { SHOW_KEYS } from './showKey.ts';

/** The schema of a YAML value: its allowed keys and scalar words. For a list, they apply to each item. */
export interface Vocabulary {
  readonly isList?: boolean;
  /** @param present the keys that the mapping has so far */
  readonly keys?: (present: readonly string[]) => readonly string[];
  readonly words?: readonly string[];
}

const mapping = (keys: readonly string[]): Vocabulary => ({ keys: () => keys });
const listOf = (keys: readonly string[]): Vocabulary => ({ ...mapping(keys), isList: true });

const STEP_KINDS = Object.keys(STEP_OPTIONS);
const STEPS: Vocabulary = {
  isList: true,
  keys: (present) => STEP_OPTIONS[present.find((key) => STEP_KINDS.includes(key)) ?? ''] ?? STEP_KINDS,
};
const SCENARIO = mapping([...SCENARIO_KEYS, 'network']);
const TEXT_KEYS = ['title', 'look', 'summary', 'say', 'ask', 'button', 'text', 'why', 'warning'];

/** By key, or by `parent.key` where the parent matters. The empty key is the lesson itself. */
const VOCABULARY = new Map<string, Vocabulary>([
  ...TEXT_KEYS.map((key) => [key, mapping(LANGUAGE_KEYS)] as const),
  ...['steps', 'solution', 'temptation', 'backup'].map((key) => [key, STEPS] as const),
  ...['isRight', 'manual', 'preVote', 'checkQuorum'].map((key) => [key, { words: ['true', 'false'] }] as const),
  ['', mapping(LESSON_KEYS)],
  ['scenario', SCENARIO],
  ['scene', SCENARIO],
  ['network', { words: NETWORK_NAMES }],
  ['do', { isList: true, words: ['n1$', ...ACTION_WORDS] }],
  ['expect', { isList: true }],
  ['answers', listOf(ANSWER_KEYS)],
  ['reveal', mapping(STEP_OPTIONS.reveal ?? [])],
  ['of', { words: TOPICS }],
  ['show', { ...mapping(SHOW_KEYS), words: VIEW_NAMES }],
  ['view', { words: VIEW_NAMES }],
  ['draw', { isList: true, words: [...DRAW_PRESETS.keys(), ...PICTURE_PARTS] }],
  ['try', listOf([...TASK_KEYS, ...LANGUAGE_KEYS])],
  ['challenge', mapping(CHALLENGE_KEYS)],
  ['allowed', { isList: true, words: ACTION_KINDS }],
  ['hiddenActions', { isList: true, words: QUICK_ACTIONS }],
  ['hints', listOf(LANGUAGE_KEYS)],
  ['missed', listOf(MISS_KEYS)],
  ['runbook', mapping(RUNBOOK_KEYS)],
  ['clues', listOf(LANGUAGE_KEYS)],
  ['runbook.steps', listOf(RUNBOOK_STEP_KEYS)],
]);

/** Undefined: the key is unknown, or its value is free, as a condition is. */
export function vocabularyOf(key: string, parentKey = ''): Vocabulary | undefined {
  return VOCABULARY.get(`${parentKey}.${key}`) ?? VOCABULARY.get(key);
}
