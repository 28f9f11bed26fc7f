/** Tells watch(1) from `etcdctl watch`, which the prompt also accepts as plain `watch`. Needed before the shell is loaded. */
import { canonicalProgramName } from '../../console/index.ts';

/** Options of watch(1) that `etcdctl watch` does not have. */
const OPTION = /^-[bcdegnptx]|^--(?:interval|differences|no-title|errexit|chgexit|exec|precise|beep|color)(?:=|$)/;

/** True if the arguments start with an option of watch(1) or with a call of etcdctl or curl. */
export function isWatchUtility(args: readonly string[]): boolean {
  if (OPTION.test(args[0] ?? '')) return true;
  const words = args.join(' ').trim().split(/\s+/);
  const [name = '', next = '--'] = words.slice(words.findIndex((word) => !/^(?:\w+=|sudo$)/.test(word)));
  return /^(?:etcdctl|curl)$/.test(canonicalProgramName(name)) && !/^--(?:$|prefix|rev|prev-kv)/.test(next);
}
