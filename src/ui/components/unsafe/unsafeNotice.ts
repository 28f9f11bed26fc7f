/** The words that mark a run with switches. Only those that can violate an invariant are called unsafe. */
import type { Messages } from '../../../i18n/index.ts';
import { hasUnsafeSwitch } from '../../../workers/index.ts';

/** '' if there are no switches. */
export function switchesLabel({ topbar }: Messages, names: readonly string[]): string {
  const unsafe = names.filter((name) => hasUnsafeSwitch([name])).join(', ');
  const safe = names.filter((name) => !hasUnsafeSwitch([name])).join(', ');
  return [unsafe && topbar.unsafe.label(unsafe), safe && topbar.unsafe.changed(safe)].filter(Boolean).join(' · ');
}

/** The sentence on an export; '' if there are no switches. */
export function unsafeNotice(messages: Messages, names: readonly string[], mayName: boolean): string {
  const { notEtcd } = messages.topbar.unsafe;
  if (!mayName) return notEtcd;
  return names.length === 0 ? '' : `${switchesLabel(messages, names)} · ${notEtcd}`;
}
