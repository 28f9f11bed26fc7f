/** The menu of a clicked message. It stays where the click was, and keeps its items after the message has arrived. */
import { memberName } from '../../../../base/index.ts';
import type { MessageDetails } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useMessageFaults } from '../../faults/useMessageFaults.ts';
import type { FlightHit } from '../geometry/flightHitTest.ts';
import { MenuPopover, type StageMenuItem } from './MenuPopover.tsx';
import { chain } from './menuItems.ts';

const ICONS = {
  dropMessage: 'loss',
  deliverOnly: 'message',
  release: 'resume',
  delayMessage: 'slow',
  duplicateMessage: 'duplicate',
} as const;

interface MessageMenuProps {
  readonly hit: FlightHit;
  readonly onClose: () => void;
}

export function MessageMenu(props: MessageMenuProps) {
  const { id, sentAt } = props.hit.flight;
  const message = useHistoryQuery(String(id), (run, time) => run.query('message', time, id, sentAt));
  return message && <OpenMenu {...props} message={message} />;
}

function OpenMenu({ hit: { flight, at }, message, onClose }: MessageMenuProps & { readonly message: MessageDetails }) {
  const app = useApp();
  const { stage } = useMessages();
  const route = stage.flightRoute(memberName(flight.from), memberName(flight.to), flight.term);
  const faults = useMessageFaults(message).map((item) => ({ ...item, icon: ICONS[item.id], fault: item.id !== 'release' }));
  const act = () => app.inspect({ type: 'flight', flight: flight.id, sentAt: flight.sentAt });
  const inspect: StageMenuItem = { id: 'inspect', text: stage.inspectMessage, note: route, icon: 'inspect', fault: false, act };
  const closing = (item: StageMenuItem) => ({ ...item, act: chain(onClose, item.act) });
  // The historian does not know of a drop that waits for Play.
  const groups = [at.fate === 'dead' ? [] : faults.map(closing), [closing(inspect)]];
  return <MenuPopover label={route} groups={groups} center={at} radius={18} onClose={onClose} />;
}
