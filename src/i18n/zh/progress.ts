/** Chinese messages of the log's nextIndex and matchIndex markers. */
import type { progress as english } from '../en/progress.ts';

export const progress: typeof english = {
  owner: (leader, term) => `由 ${leader} 维护（任期 ${term}）`,
  showOther: (leader, term) => `改看 ${leader}（任期 ${term} 的 Leader）`,
  markers: (leader, { next, match, state }) => `Leader ${leader} 的记录：nextIndex ${next}，matchIndex ${match}，${state} 状态`,
  noLeader: '只有 Leader 才维护这两个值。',
};
