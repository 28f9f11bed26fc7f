/** Names the paused and isolated clients, the faults that many links share, and the latency and newest rule of each other link. */
import { useMemo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import type { Rect, Segment } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import type { LinkView } from './linkView.ts';
import styles from './PeerLink.module.css';
import { type FaultLabel, placeFaultLabels } from './placeFaultLabels.ts';
import { rulesOf, sharedLabels } from './sharedLabels.ts';

interface FaultLabelsProps {
  readonly views: readonly LinkView[];
  readonly layout: StageLayout;
  readonly walls: readonly { readonly segment: Segment }[];
  /** The labels of walls and islands. */
  readonly occupied: readonly Rect[];
}

export function FaultLabels({ views, layout, walls, occupied }: FaultLabelsProps) {
  const messages = useMessages().stage;
  const paused = useFrame(({ faults }) => faults.pausedClients.join(', '));
  const isolated = useFrame(({ faults }) => faults.isolatedClients.join(', '));
  const labels: readonly FaultLabel[] = [
    ...(paused === '' ? [] : [{ forms: [messages.clientsPaused(paused)] }]),
    ...(isolated === '' ? [] : [{ forms: [messages.clientsIsolated(isolated)] }]),
    ...linkLabels(views, layout.members.length, messages),
  ];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the labels are compared by content
  const placed = useMemo(
    () =>
      placeFaultLabels(
        labels,
        layout,
        walls.map(({ segment }) => segment),
        occupied,
      ),
    [JSON.stringify(labels), layout, walls, occupied],
  );
  return placed.map(({ x, y, width, height, text }) => (
    <g key={`${x} ${y}`} className={styles.faultLabel} transform={`translate(${round(x)} ${round(y)})`} data-fault-label>
      <rect width={round(width)} height={round(height)} rx={4} />
      {text.split('\n').map((line, i) => (
        <text key={line} x={round(width / 2)} y={round(i * lineHeight(layout) + layout.fontSize)} fontSize={layout.fontSize}>
          {line}
        </text>
      ))}
    </g>
  ));
}

function linkLabels(views: readonly LinkView[], members: number, messages: StageMessages): readonly FaultLabel[] {
  const { rules, latency } = sharedLabels(views, members);
  const shared = latency === undefined ? [...rules] : [...rules, [messages.latency(latency.time / 1_000), latency.links] as const];
  return [
    ...shared.map(([label, count]) => ({ forms: [`${messages.onLinks(count, views.length)}\n${label}`, label] })),
    ...views.flatMap((view): readonly FaultLabel[] => {
      const own = rulesOf(view).filter((rule) => !rules.has(rule));
      const more = own.length > 1 ? ` +${own.length - 1}` : '';
      const rule = own.slice(-1).map((text) => [text, text.replace(' ', '\n'), text.split(' ')[0]].map((form) => form + more));
      const delay = view.latency === undefined || latency !== undefined ? [] : [[messages.latency(view.latency / 1_000)]];
      return [...rule, ...delay].map((forms) => ({ forms, link: [view.a, view.b] }));
    }),
  ];
}
