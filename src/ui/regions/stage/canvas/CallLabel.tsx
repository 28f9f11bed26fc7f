/** Labels the newest client call with its command and status, beside the call's dotted path. The command opens the inspector. */
import { useMemo } from 'react';
import type { Messages } from '../../../../i18n/index.ts';
import {
  type CallFrame,
  cutState,
  type Frame,
  formatCallFrame,
  labelledCall,
  linkDelayOf,
  type ReadResult,
} from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import { useRun } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import { latencyLabelRect } from '../geometry/latencyLabel.ts';
import { isPlaced, linkSegment, memberPairs, placedOrdinals, type StageLayout } from '../geometry/layout.ts';
import type { Point, Rect, Segment } from '../geometry/primitives.ts';
import styles from './CallLabel.module.css';
import { callLabelPosition } from './callLabelPosition.ts';

interface CallLabelProps {
  readonly frame: Frame;
  readonly layout: StageLayout;
  /** Island and wall labels, which it must not overlap. */
  readonly captions: readonly Rect[];
  /** Walls, which must not cross the text. */
  readonly walls: readonly { readonly segment: Segment }[];
}

export function CallLabel({ frame, layout, captions, walls }: CallLabelProps) {
  const { stage: messages, console: labels } = useMessages();
  const { inspect } = useApp();
  const hasInspector = useHasInspector();
  const run = useRun();
  const call = labelledCall(frame);
  const slowLinks = memberPairs(placedOrdinals(layout))
    .filter(([a, b]) => linkDelayOf(frame, a, b) !== undefined && cutState(frame, a, b) !== 'both')
    .map(([a, b]) => `${a} ${b} ${cutState(frame, a, b)}`);
  const labelPositionOf = useLabelPositions(layout, captions, walls, slowLinks.join());
  if (call === undefined || !isPlaced(layout, call.member)) return undefined;
  const text = formatCallFrame(call);
  const state = describeCallState(frame, call, messages, call.id <= run.exampleCalls, run.recording().reads.get(call.id));
  const width = (Math.max(estimateTextWidth(text), estimateTextWidth(state)) * 7.3 * layout.charWidth + 8) * layout.scale;
  const others = [...new Set(frame.calls.map((other) => other.member))];
  const at = labelPositionOf(
    call.member,
    width,
    others.filter((other) => other !== call.member && isPlaced(layout, other)).toSorted(),
  );
  if (at === undefined) return undefined;
  return (
    <p className={styles.call} style={{ left: at.x, top: at.y }} data-state={call.state}>
      {hasInspector ? (
        <button type="button" aria-label={`${labels.inspect} ${text}`} onClick={() => inspect({ type: 'call', call: call.id })}>
          <b>{text}</b>
        </button>
      ) : (
        <b aria-hidden="true">{text}</b>
      )}
      <span aria-hidden="true">{state}</span>
    </p>
  );
}

/** The label's second line. Exported for tests. */
export function describeCallState(
  frame: Frame,
  call: CallFrame,
  messages: Messages['stage'],
  isExample: boolean,
  read?: ReadResult,
): string {
  const member = frame.members[call.member - 1];
  const name = member?.name ?? '';
  const isUp = member?.health === 'up';
  if (call.answer?.isCompareFailed === true) return messages.compareFailedAt(name, isUp);
  if (call.kind === 'get' && call.answer?.ok === true) {
    if (read === undefined || call.state !== 'ok') return messages.respondedBy(name, isUp);
    const keys = call.flags?.includes('--count-only') === true ? read.count : read.returned;
    return messages.readAt(name, isUp, read.pair ?? keys);
  }
  if (call.answer !== undefined) return call.answer.ok ? messages.answeredBy(name, isUp) : messages.refusedBy(name, isUp);
  if (call.state !== 'open') return messages.callState[call.state];
  if (isExample) return messages.example; // the diagram already shows where it is
  return frame.time < call.arrivesAt ? messages.sentTo(name) : messages.waitsAt(name);
}

/** Memoizes label positions: under load, dozens of requests go to the same few members. */
function useLabelPositions(
  layout: StageLayout,
  captions: CallLabelProps['captions'],
  walls: CallLabelProps['walls'],
  slowLinks: string,
) {
  return useMemo(() => {
    const latencyLabels = slowLinks.split(',').flatMap((link) => {
      const [a, b, cut] = link.split(' ');
      return b === undefined ? [] : [latencyLabelRect(linkSegment(layout, Number(a), Number(b)), layout, cut !== 'none')];
    });
    const occupied = [...captions, ...latencyLabels];
    const cache = new Map<string, Point | undefined>();
    return (member: number, width: number, others: readonly number[]) => {
      const key = `${member} ${width} ${others}`;
      if (!cache.has(key)) cache.set(key, callLabelPosition(layout, member, width, { captions: occupied, walls, others }));
      return cache.get(key);
    };
  }, [layout, captions, walls, slowLinks]);
}
