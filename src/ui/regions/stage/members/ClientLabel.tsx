/**
 * A client in its member's label: the request, and below it a speech bubble with the member's name and the result, or
 * with a watch's latest event. The request opens the inspector.
 */

import { memo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Messages } from '../../../../i18n/index.ts';
import {
  type CallFrame,
  type CommandResult,
  clientCalls,
  type Frame,
  formatCallFrame,
  isWorkloadCall,
  resultOf,
  type WatchResult,
  watchResultAt,
} from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/drawnContext.ts';
import { describeCallState } from '../../../core/format/describeCall.ts';
import { useFrame, useRun } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../../core/stores/drawnParts.ts';
import { useIsQuestionOpen } from '../../annotations/useHideExplanation.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { labelRects, labelRows, lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import { shorten, textWidth } from '../geometry/textWidth.ts';
import { AnimatedChange } from './AnimatedChange.tsx';
import { FittedText } from './FittedText.tsx';
import styles from './MemberLabel.module.css';

/** Between the text and the sides of the label, px. The card extends 2 px further. */
const PADDING = 4;

interface ClientLabelProps {
  readonly position: MemberPosition;
  readonly layout: StageLayout;
}

interface ClientView {
  /** Of the call; 0 for a workload. */
  readonly id: number;
  readonly state: CallFrame['state'] | 'event';
  readonly request: string;
  readonly result: string;
  /** The client's name, if the result is about the client and not a member's response. */
  readonly client?: string;
  /** When the watch event was received, if the result is one. */
  readonly eventAt?: number;
}

export const ClientLabel = memo(function ClientLabel({ position, layout }: ClientLabelProps) {
  const messages = useMessages();
  const isQuestionOpen = useIsQuestionOpen();
  const run = useRun();
  const drawn = useDrawn();
  const view = useFrame((frame) => clientView(frame, position.ordinal, run, messages, isQuestionOpen, drawn), shallow);
  const name = useFrame((frame) => frame.members[position.ordinal - 1]?.name ?? '');
  return (
    <AnimatedChange value={view?.eventAt} keyframes={{ scale: [0.6, 1.12, 1], opacity: [0, 1, 1] }}>
      {view !== undefined && <ClientCard view={view} name={name} position={position} layout={layout} />}
    </AnimatedChange>
  );
});

/** The call that a member's label shows. A watch event replaces an ended request that began before it. Exported for tests. */
export function clientView(
  frame: Frame,
  ordinal: number,
  run: Run,
  messages: Messages,
  isQuestionOpen = false,
  drawn: Drawn = DEFAULT_DRAWN,
): ClientView | undefined {
  const calls = clientCalls(frame, ordinal, run.exampleCalls);
  const [call] = calls;
  if (call === undefined) return undefined;
  const { watches } = run.recording();
  // A workload's requests change too fast to read.
  if (isWorkloadCall(call.id)) return { id: 0, state: 'open', request: messages.stage.workload, result: '' };
  const [latest] = calls
    .flatMap((watch) => {
      const isCurrent =
        watch.state === 'open' && watch.partOf === undefined && (isQuestionOpen || resultOf(frame, watch.id) === undefined);
      const event = isCurrent ? watchResultAt(watches.get(watch.id) ?? [], frame.time) : undefined;
      return event === undefined || frame.faults.pausedClients.includes(watch.client) ? [] : [{ watch, event }];
    })
    .sort((a, b) => b.event.time - a.event.time);
  const isWaiting = call.state === 'open' && call.kind !== 'watch';
  if (latest !== undefined && !isWaiting && latest.event.time >= call.begunAt) {
    const { watch, event } = latest;
    const result = describeWatchEvent(event, watch.key);
    return { id: watch.id, state: 'event', request: formatCallFrame(watch), result, eventAt: event.time };
  }
  const isExample = call.id <= run.exampleCalls && call.state === 'open';
  const result = isExample ? messages.stage.example : describeCallState(frame, call, messages, isQuestionOpen, drawn);
  const state = isLoss(resultOf(frame, call.id), isQuestionOpen) ? 'error' : call.state;
  const client = (call.partOf ?? call.command) && { client: messages.console.clientName(call.client) };
  return { id: call.id, state, request: formatCallFrame(call), result, ...client };
}

/** A lease or lock can be gone although the last response was successful. */
function isLoss(result: CommandResult | undefined, isQuestionOpen: boolean): boolean {
  if (result?.type !== 'lock') return result?.type === 'leaseMissing';
  return !isQuestionOpen && result.status.state === 'left' && result.status.departure.cause !== 'released';
}

/** With etcdctl's names of the types. The part of the key that the request already shows is left out. */
function describeWatchEvent({ type, key, value }: WatchResult, watched: string): string {
  const rest = key === watched ? '' : watched !== '' && key.startsWith(watched) ? `…${key.slice(watched.length)}` : key;
  if (type === 'delete') return `DELETE ${rest}`.trimEnd();
  return `PUT ${rest === '' ? '' : `${rest}=`}${value || '""'}`;
}

function ClientCard({ view, name, position, layout }: ClientLabelProps & { readonly view: ClientView; readonly name: string }) {
  const labels = useMessages().console;
  const { inspect } = useApp();
  const hasInspector = useHasInspector();
  const [rect] = labelRects(position);
  const rows = position.label && labelRows(layout, position.label, 'client');
  if (rect === undefined || rows?.client === undefined) return undefined;
  const [line, size] = [lineHeight(layout), layout.fontSize];
  const indent = size * 1.35;
  const request = shorten([view.client === undefined ? view.request : `${view.client}: ${view.request}`], rect.width, layout);
  const named =
    view.state === 'event' || view.client !== undefined ? view.result : view.result === '' ? name : `${name}: ${view.result}`;
  const result = shorten([named, view.result], rect.width - indent, layout);
  const width = Math.min(rect.width - 2 * PADDING, Math.max(textWidth(request, layout), indent + textWidth(result, layout)));
  const open = () => inspect({ type: 'call', call: view.id });
  const button = {
    role: 'button',
    tabIndex: 0,
    'aria-label': `${labels.inspect} ${view.request}`,
    onClick: open,
    onKeyDown: (event: React.KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      open();
    },
  };
  return (
    <g
      className={styles.client}
      transform={`translate(${round(rect.x + PADDING + rows.align * (rect.width - 2 * PADDING - width))} ${round(rect.y + rows.client)})`}
      data-client-at={position.ordinal}
      data-state={view.state}
      {...(hasInspector && view.id !== 0 ? button : { 'aria-hidden': true })}
    >
      <rect className={styles.card} x={-2 - PADDING} width={round(width + 4 + 2 * PADDING)} height={round(2 * line)} rx={4} />
      <FittedText
        className={styles.request}
        translate="no"
        y={round(size * 0.92)}
        text={request}
        maxWidth={width}
        layout={layout}
      />
      <g transform={`translate(1 ${round(line + size * 0.1)}) scale(${round(size / 16)})`}>
        <ClientMark state={view.state === 'event' ? 'ok' : view.state} />
      </g>
      <FittedText
        className={styles.result}
        translate="no"
        x={round(indent)}
        y={round(line + size * 0.92)}
        text={result}
        maxWidth={width - indent + 0.01}
        layout={layout}
      />
    </g>
  );
}

/** A speech bubble of 16 px: with dots while the request is open, then with a tick or a cross. */
export function ClientMark({ state }: { readonly state: CallFrame['state'] }) {
  const sign =
    state === 'open' ? 'M4.5 6.5h.1M8 6.5h.1M11.5 6.5h.1' : state === 'ok' ? 'M5 6.5l2 2.2 4-4.4' : 'M6 4.5l4 4m0-4l-4 4';
  return (
    <g className={styles.mark} data-state={state}>
      <path d="M3 1h10a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H7l-3 3v-3H3a2 2 0 0 1-2-2V3a2 2 0 0 1 2-2Z" />
      <path d={sign} />
    </g>
  );
}
