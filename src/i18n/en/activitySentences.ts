/**
 * Chooses the sentence for an activity, so that all languages choose alike. Most types of activity have one sentence, which has the
 * type's name. Each language has a table of the sentences in its `headline.ts`.
 */
import type { ClusterActivity, NamedWrites } from '../../view/explainHeadline.ts';
import type { ClientName } from './clientName.ts';

/** Results, faults, the network and the outcomes of messages have their own messages. */
export type HeadlineActivity = Exclude<ClusterActivity, { type: 'result' | 'lock' | 'fault' | 'network' | 'messageOutcome' }>;

export interface ActivityStyle {
  /** The sentence names this client as the one whose request it is about. */
  readonly owner?: number | undefined;
  readonly isSimple: boolean;
  /** The list of changes words the start of a condition as an event, so that the row stays true. */
  readonly isPast?: boolean;
  /** Now uses a client's condition as a phrase `within` its line. */
  readonly place?: 'start' | 'within';
}

export interface ActivityWording extends Required<ActivityStyle> {
  readonly client: ClientName;
  /** Returns `event` in the list of changes, and `condition` elsewhere. */
  tense(condition: string, event: string): string;
}

/** A sentence about `count` writes names some of them, and leaves out `more`. */
export interface WriteList {
  readonly named: readonly string[];
  readonly count: number;
  readonly more: number;
}

type Sentence = ReturnType<typeof sentenceOf>;
export type ActivitySentences = {
  readonly [Type in Sentence['type']]: (sentence: Sentence & { readonly type: Type }, wording: ActivityWording) => string;
};

export function wordActivity(
  sentences: ActivitySentences,
  news: HeadlineActivity,
  client: ClientName,
  style: ActivityStyle,
): string {
  const { owner, isSimple, isPast = false, place = 'start' } = style;
  const wording: ActivityWording = { client, owner, isSimple, isPast, place, tense: (now, then) => (isPast ? then : now) };
  const sentence = sentenceOf(news, wording);
  // The table has a function for each type, which the type checker cannot correlate with the sentence's own type.
  return (sentences[sentence.type] as (sentence: Sentence, wording: ActivityWording) => string)(sentence, wording);
}

function sentenceOf(news: HeadlineActivity, { isSimple, isPast }: ActivityWording) {
  switch (news.type) {
    case 'command':
      return news.isLost ? variant('commandLost', news) : news;
    case 'dropped':
      return isSimple ? { ...news, message: '' } : news;
    case 'elected':
      return news.from === undefined ? news : variant('handedOver', news);
    case 'follows':
      return news.arrival === 'otherLeader' ? variant('followsOtherLeader', news) : news;
    case 'caughtUp':
      if (news.entries === undefined) return variant('caughtUpBySnapshot', news);
      return news.entries === 0 ? variant('learnedCommit', news) : { ...news, entries: news.entries };
    case 'writeLost':
      return news.later ? variant('writesLost', { ...news, ...listWrites(news, isPast) }) : news;
    case 'writeDiscarded':
      return news.later ? variant('writesDiscarded', { ...news, ...listWrites(news, isPast) }) : news;
    case 'exited':
      return news.cause && news.members.length === 1 ? variant('failedStart', { ...news, cause: news.cause }) : news;
    case 'alarm':
      if (news.alarm === undefined) return variant('alarmCleared', news);
      return isPast ? variant('alarmRaised', { alarm: news.alarm.toUpperCase() }) : news;
    default:
      return news;
  }
}

function variant<Type extends string, Data>(type: Type, data: Data): Omit<Data, 'type'> & { readonly type: Type } {
  return { ...data, type };
}

/** The large line names both of two writes, and the first of more. A row of the list names up to ten. */
function listWrites({ write, later = [] }: NamedWrites, isRow: boolean): WriteList {
  const all = [write, ...later.map((each) => each.write)];
  const inLargeLine = all.length === 2 ? 2 : 1;
  const named = all.slice(0, isRow ? 10 : inLargeLine);
  return { named, count: all.length, more: all.length - named.length };
}
