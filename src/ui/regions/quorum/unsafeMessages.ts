/** In an unsafe run, replaces or omits the quorum card's sentences that cite a rule which is off. */
import type { Messages } from '../../../i18n/index.ts';
import { needsPaperCluster, type UnsafeSwitch } from '../../../workers/index.ts';
import { SWITCH_TABLE } from '../../components/unsafe/switchTable.ts';
import type { QuorumMessages } from './cardProps.ts';

export function quorumMessagesFor(
  { quorum, headline }: Messages,
  unsafe: readonly UnsafeSwitch[],
  mayName: boolean,
): QuorumMessages {
  const replaced = unsafe.flatMap((name) => {
    // A switch on the paper's cluster is not named, because a student may be asked to find it.
    const text = !mayName || needsPaperCluster([name]) ? '' : headline.why({ type: 'unsafe', name });
    return SWITCH_TABLE[name].invalidSentences.map((key) => [key, typeof quorum[key] === 'string' ? text : () => text]);
  });
  return replaced.length === 0 ? quorum : { ...quorum, ...Object.fromEntries(replaced) };
}
