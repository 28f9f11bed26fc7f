/** The sentence that marks an export of a run with unsafe switches. */
import type { Messages } from '../../../i18n/index.ts';

/** '' if there are no switches. */
export function unsafeNotice({ topbar: { unsafe }, hidesSwitches }: Messages, names: readonly string[]): string {
  if (hidesSwitches) return unsafe.notEtcd;
  return names.length === 0 ? '' : `${unsafe.label(names.join(', '))} · ${unsafe.notEtcd}`;
}
