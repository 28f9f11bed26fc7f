/** Labels the newest client call with its command and status, beside the call's dotted path. */
import { useMemo } from 'react';
import { callWords, cutState, type Frame, spokenCall } from '../../../../view/index.ts';
import { useWords } from '../../../core/appContext.tsx';
import { hamperedAt, slownessOf } from '../../../core/run/pausesAndDelays.ts';
import { useRun } from '../../../core/hooks.ts';
import { letters } from '../../../components/format/estimateTextWidth.ts';
import { hasPlace, linkSegment, memberPairs, placedOrdinals, type StageLayout } from '../geometry/layout.ts';
import type { Point, Rect, Segment } from '../geometry/primitives.ts';
import { slowRect } from '../geometry/latencyLabel.ts';
import styles from './CallLabel.module.css';
import { notePlace } from './callLabelPosition.ts';

interface CallLabelProps {
  readonly frame: Frame;
  readonly layout: StageLayout;
  /** Island and wall labels, which it must not overlap. */
  readonly captions: readonly Rect[];
  /** Walls, which must not cross the text. */
  readonly walls: readonly { readonly segment: Segment }[];
}

export function CallNote({ frame, layout, captions, walls }: CallLabelProps) {
  const words = useWords().stage;
  const run = useRun();
  const { exampleCalls } = run;
  const call = spokenCall(frame);
  const hampered = hamperedAt(run, frame.time);
  const slow = memberPairs(placedOrdinals(layout))
    .filter(([a, b]) => slownessOf(hampered, a, b) !== undefined && cutState(frame, a, b) !== 'both')
    .map(([a, b]) => `${a} ${b} ${cutState(frame, a, b)}`);
  const places = useLabelPositions(layout, captions, walls, slow.join());
  if (call === undefined || !hasPlace(layout, call.member)) return undefined;
  const member = frame.members[call.member - 1];
  const name = member?.name ?? '';
  const isUp = member?.health === 'up';
  const text = callWords(call);
  const state =
    call.answer !== undefined
      ? call.answer.ok
        ? words.answeredBy(name, isUp)
        : words.refusedBy(name, isUp)
      : call.state !== 'open'
        ? words.callState[call.state]
        : call.id <= exampleCalls
          ? words.example // the diagram already shows where it is
          : frame.time < call.arrivesAt
            ? words.sentTo(name)
            : words.waitsAt(name);
  const width = (Math.max(letters(text), letters(state)) * 7.3 * layout.letter + 8) * layout.scale;
  const others = [...new Set(frame.calls.map((other) => other.member))];
  const at = places(call.member, width, others.filter((other) => other !== call.member && hasPlace(layout, other)).toSorted());
  if (at === undefined) return undefined;
  return (
    <p className={styles.call} style={{ left: at.x, top: at.y }} data-state={call.state} aria-hidden="true">
      <b>{text}</b>
      <span>{state}</span>
    </p>
  );
}

/** Memoizes label positions: under load, dozens of requests go to the same few members. */
function useLabelPositions(
  layout: StageLayout,
  captions: CallLabelProps['captions'],
  walls: CallLabelProps['walls'],
  slow: string,
) {
  return useMemo(() => {
    const latencyLabels = slow.split(',').flatMap((link) => {
      const [a, b, cut] = link.split(' ');
      return b === undefined ? [] : [slowRect(linkSegment(layout, Number(a), Number(b)), layout, cut !== 'none')];
    });
    const taken = [...captions, ...latencyLabels];
    const cache = new Map<string, Point | undefined>();
    return (member: number, width: number, others: readonly number[]) => {
      const key = `${member} ${width} ${others}`;
      if (!cache.has(key)) cache.set(key, notePlace(layout, member, width, { captions: taken, walls, others }));
      return cache.get(key);
    };
  }, [layout, captions, walls, slow]);
}
