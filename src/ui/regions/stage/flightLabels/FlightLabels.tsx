/** Computes the labels of messages for the canvas, and lists them for screen readers. */
import { useDeferredValue, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Run } from '../../../../workers/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { usePainter, useRun, useRunState } from '../../../core/hooks.ts';
import { useStep } from '../../../core/playhead/useStep.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { FlightLabel } from '../canvas/paintLabels.ts';
import { useClientCards } from '../clients/ClientLayer.tsx';
import type { StagePlan } from '../plan/planStage.ts';
import { createLabeller, type LabelledGroup } from './labeller.ts';

interface FlightLabelsProps {
  readonly plan: StagePlan;
  readonly onChange: (labels: readonly FlightLabel[]) => void;
}

export function FlightLabels({ plan, onChange }: FlightLabelsProps) {
  const messages = useMessages();
  const run = useRun();
  const drawn = useDrawn();
  const placed = useClientCards();
  const cards = useMemo(() => [placed.cards, placed.tally ?? [], placed.note ?? []].flat(), [placed]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run has other messages with the same ids
  const labeller = useMemo(() => createLabeller(plan, messages, drawn), [plan, messages, drawn, run]);
  const [groups, setGroups] = useState<readonly LabelledGroup[]>([]);
  const sent = useRef(groups);
  // A pause labels every message, which takes long under load. So the pause is painted first.
  const wasPlaying = useDeferredValue(useRunState((state) => state.playing));
  const step = useStep();
  function update(shown: Run): void {
    const { playing, factor } = shown.state();
    const next = labeller(shown.drawnFrame(), shown.playhead(), playing || wasPlaying ? factor : 'paused', cards, step);
    if (next === sent.current) return;
    sent.current = next;
    onChange(next.flatMap(({ label }) => label ?? []));
  }
  function updateList(): void {
    // React may render once more to find that a state is unchanged.
    if (sent.current !== groups && !run.state().isScrubbing) setGroups(sent.current);
  }
  usePainter(update, 'second');
  // The list needs a layout, so it waits for a publish tick.
  usePainter(updateList);
  // Places the labels in the commit that moves the members, so that no frame has the labels of another layout.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scheduler handles all other changes
  useLayoutEffect(() => {
    update(run);
    updateList();
  }, [labeller, cards, wasPlaying, step]);
  // Also a layout effect, so that it runs before a replacement of this component sends its labels.
  useLayoutEffect(() => () => onChange([]), [onChange]);

  const texts = messages.flightLabels;
  const { members } = run.frame();
  const names = (ordinals: readonly number[]) =>
    members.flatMap(({ ordinal, name }) => (ordinals.includes(ordinal) ? name : [])).join(messages.stage.comma);
  return (
    groups.length > 0 && (
      <ul className="visually-hidden" aria-label={texts.title}>
        {groups.map(({ key, text, note, flights, label }) => (
          <li
            key={key}
            data-flight-label={label && [label.start.x, label.start.y, label.width, label.height].map(Math.round).join()}
          >
            {texts.route(
              names(flights.map(({ from }) => from)),
              names(flights.map(({ to }) => to)),
              [...text, note].join(' ').trim(),
            )}
          </li>
        ))}
      </ul>
    )
  );
}
