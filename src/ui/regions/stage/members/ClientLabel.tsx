/**
 * The clients in a member's label. Each has its request, and below it a speech bubble with the member's name and the result, or
 * with a watch's latest event. The request opens the inspector.
 */

import { memo } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import type { CallFrame } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/drawn/drawnContext.ts';
import { useFrame, useRun } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import { useIsQuestionOpen } from '../../annotations/useHideExplanation.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { CLIENT_LINES, clientGap, labelRects, labelRows, lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import { shorten, textWidth } from '../geometry/textWidth.ts';
import { AnimatedChange } from './AnimatedChange.tsx';
import { type ClientView, clientViews } from './clientViews.ts';
import { FittedText } from './FittedText.tsx';
import styles from './MemberLabel.module.css';

/** Between the text and the sides of the label, px. The card extends 2 px further. */
const PADDING = 4;
/** Head and shoulders, in 16 px. */
const PERSON_PATH = 'M8 1.5a3.2 3.2 0 1 0 .01 0ZM2 15a6 6 0 0 1 12 0Z';

interface ClientLabelProps {
  readonly position: MemberPosition;
  readonly layout: StageLayout;
}

export const ClientLabel = memo(function ClientLabel({ position, layout }: ClientLabelProps) {
  const views = useClientViews(position.ordinal).slice(0, Math.floor(layout.clientLines / CLIENT_LINES.plain));
  const name = useFrame((frame) => frame.members[position.ordinal - 1]?.name ?? '');
  const lines = layout.clientLines >= views.length * CLIENT_LINES.named ? CLIENT_LINES.named : CLIENT_LINES.plain;
  // The first slot stays mounted, so that an event that fills it is animated.
  return [views[0], ...views.slice(1)].map((view, slot) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: clients move through fixed slots
    <AnimatedChange key={slot} value={view?.eventAt} keyframes={{ scale: [0.6, 1.12, 1], opacity: [0, 1, 1] }}>
      {view !== undefined && <ClientCard view={view} name={name} slot={slot} lines={lines} position={position} layout={layout} />}
    </AnimatedChange>
  ));
});

function useClientViews(ordinal: number): readonly ClientView[] {
  const messages = useMessages();
  const isQuestionOpen = useIsQuestionOpen();
  const run = useRun();
  const drawn = useDrawn();
  return useFrame((frame) => clientViews(frame, ordinal, run, messages, isQuestionOpen, drawn), deepEqual);
}

interface ClientCardProps extends ClientLabelProps {
  readonly view: ClientView;
  /** Of the member. */
  readonly name: string;
  /** Counted from the member outwards, and the lines of each. */
  readonly slot: number;
  readonly lines: number;
}

function ClientCard({ view, name, slot, lines, position, layout }: ClientCardProps) {
  const labels = useMessages().console;
  const { inspect } = useApp();
  const drawn = useDrawn();
  const hasInspector = useHasInspector() && drawn.panels;
  const [rect] = labelRects(position);
  const rows = position.label && labelRows(layout, position.label, 'client');
  if (rect === undefined || rows?.client === undefined) return undefined;
  const [line, size] = [lineHeight(layout), layout.fontSize];
  const indent = size * 1.35;
  const isIdle = view.state === 'idle';
  const title =
    view.isNamed && (isIdle || lines === CLIENT_LINES.named) ? shorten([view.client ?? ''], rect.width - indent, layout) : '';
  const request = shorten(
    [view.client === undefined || title !== '' ? view.request : `${view.client}: ${view.request}`],
    rect.width,
    layout,
  );
  const isResponse = view.state !== 'event' && view.client === undefined && !view.isExample;
  const named = !isResponse ? view.result : view.result === '' ? name : `${name}: ${view.result}`;
  const top = title === '' ? 0 : line;
  const height = top + (isIdle ? 0 : 2 * line);
  const offset = slot * lines * (line + 1);
  // Above a member, the cards are stacked upwards.
  const y = rows.client === 0 ? layout.clientLines * (line + 1) - 2 - offset - height : rows.client + clientGap(layout) + offset;
  const result = shorten([named, view.result], rect.width - indent, layout);
  const width = Math.min(
    rect.width - 2 * PADDING,
    Math.max(textWidth(request, layout), indent + textWidth(result, layout), indent + textWidth(title, layout)),
  );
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
      transform={`translate(${round(rect.x + PADDING + rows.align * (rect.width - 2 * PADDING - width))} ${round(rect.y + y)})`}
      data-client-at={position.ordinal}
      data-state={view.state}
      data-named={view.isNamed}
      {...(hasInspector && view.id !== 0 ? button : { 'aria-hidden': true })}
    >
      <rect className={styles.card} x={-2 - PADDING} width={round(width + 4 + 2 * PADDING)} height={round(height)} rx={4} />
      {title !== '' && (
        <g className={styles.clientName}>
          <path d={PERSON_PATH} transform={`translate(1 ${round(size * 0.1)}) scale(${round(size / 16)})`} />
          <FittedText x={round(indent)} y={round(size * 0.95)} text={title} maxWidth={width - indent + 0.01} layout={layout} />
        </g>
      )}
      <FittedText
        className={styles.request}
        translate="no"
        y={round(top + size * 0.92)}
        text={request}
        maxWidth={width}
        layout={layout}
      />
      <g transform={`translate(1 ${round(top + line + size * 0.1)}) scale(${round(size / 16)})`}>
        {view.state !== 'idle' && <ClientMark state={view.state === 'event' ? 'ok' : view.state} />}
      </g>
      <FittedText
        className={styles.result}
        translate="no"
        x={round(indent)}
        y={round(top + line + size * 0.92)}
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
