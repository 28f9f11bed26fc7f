/** Maps a panel id to its component. */

import type { PanelId } from '../../core/stores/panels.ts';
import { KeysPanel } from './keys/KeysPanel.tsx';
import { LeasesPanel } from './leases/LeasesPanel.tsx';
import { MemberLogPanel } from './memberLog/MemberLogPanel.tsx';
import { WatchesPanel } from './watches/WatchesPanel.tsx';

/** All panels share one lazy-loaded chunk, since none is open at first: see `LazyPanel.tsx`. */
export function PanelById({ panel }: { readonly panel: PanelId }) {
  switch (panel) {
    case 'keys':
      return <KeysPanel />;
    case 'watches':
      return <WatchesPanel />;
    case 'leases':
      return <LeasesPanel />;
    case 'memberLog':
      return <MemberLogPanel />;
  }
}
