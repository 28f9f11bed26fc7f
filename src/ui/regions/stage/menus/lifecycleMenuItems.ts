/** The menu item that shuts down a running member, or the submenu for a stopped member's data directory and start flags. */
import type { MemberFrame } from '../../../../view/index.ts';
import type { StageMenuItem } from './MenuPopover.tsx';
import type { MenuContext } from './menuContext.ts';

export function lifecycleMenuItems(
  { ordinal: member, name, health, role, ending, hasStarted, isWiped, isDestroyed }: MemberFrame,
  { frame, messages: { lifecycle: texts }, actions, onDone }: MenuContext,
): readonly StageMenuItem[] {
  const item = (type: 'shutdown' | 'wipe' | 'startExisting' | 'forceNewCluster', text: string, note: string): StageMenuItem => ({
    id: type,
    text,
    note,
    icon: type === 'wipe' ? 'wipe' : 'start',
    fault: type !== 'startExisting',
    act() {
      actions.inject({ type, member });
      onDone();
    },
  });
  if (health === 'up') {
    const transfers = role === 'leader' && frame.config.voters.length > 1;
    return ending === 'shuttingDown' ? [] : [item('shutdown', texts.shutdown(name), texts.shutdownNote(transfers))];
  }
  if (!hasStarted || isDestroyed) return [];
  const starts = [
    item('startExisting', texts.startExisting, '--initial-cluster-state existing'),
    item('forceNewCluster', texts.forceNewCluster, '--force-new-cluster'),
  ];
  const submenu = isWiped === true ? [starts] : [[item('wipe', texts.wipe, texts.wipeNote)], starts];
  return [{ id: 'data', text: texts.menu, icon: 'wipe', fault: true, act: () => {}, submenu }];
}
