/**
 * Pointer handling and tooltip for in-flight messages. The tooltip gives kind, sender, receiver and term; a click inspects, or
 * opens a menu.
 */

import { type PointerEvent, type RefObject, useRef, useState } from 'react';
import { memberName } from '../../../../base/index.ts';
import { type Flight, type Frame, toVoteRejection } from '../../../../view/index.ts';
import { usePopups } from '../../../components/popups/usePopups.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePublishedFrame, useRun, useSelection } from '../../../core/hooks.ts';
import { isSimpleView, useHasInspector } from '../../../core/selection/inspectorContext.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { type FlightHit, hitTestFlights } from '../geometry/flightHitTest.ts';
import { flightPosition } from '../geometry/flightPosition.ts';
import { scissorsPosition } from '../geometry/layout.ts';
import { distanceTo, type Point } from '../geometry/primitives.ts';
import { StageAnchor } from '../geometry/StageAnchor.tsx';
import type { StagePlan } from '../plan/planStage.ts';
import { drawnFlights } from './drawnFlights.ts';
import { faultBadgeOf } from './messageMarks.ts';
import { type FlightLabel, labelRectAt } from './paintLabels.ts';

interface FlightTooltipState {
  /** Id of the hovered message. Updated on pointer moves only, since messages move in every frame. */
  readonly flight: number | undefined;
  /** The last clicked message, on a page without an inspector. Its tooltip stays where the click was, even after it has arrived. */
  readonly clicked: FlightHit | undefined;
  readonly labels: RefObject<readonly FlightLabel[]>;
  readonly hover: (event: PointerEvent) => void;
  readonly leave: () => void;
  /** Hit-tests on pointer down, because the message will have moved by pointer up. */
  readonly press: (event: PointerEvent) => void;
  /**
   * Handles the click that follows a press.
   * @returns whether it selected a message, which consumes the click
   */
  readonly click: () => boolean;
}

export function useFlightTooltip(
  { layout, partition: { barriers } }: StagePlan,
  openMenu: (hit: FlightHit) => void,
): FlightTooltipState {
  const run = useRun();
  const drawn = useDrawn();
  const { selection, arrangement, settings, showDetails } = useApp();
  const hasInspector = useHasInspector();
  const [flight, setFlight] = useState<number | undefined>(undefined);
  const [clicked, setClicked] = useState<FlightHit | undefined>(undefined);
  const pressed = useRef<FlightHit | undefined>(undefined);
  const labels = useRef<readonly FlightLabel[]>([]);
  const isSelected = useSelection(({ selected }) => selected?.type === 'flight' && selected.flight === clicked?.flight.id);
  const hitTest = (event: PointerEvent): FlightHit | undefined => {
    if (!(drawn.messageLabels && drawn.terms) && !isSimpleView(arrangement.getState())) return undefined;
    const rect = event.currentTarget.getBoundingClientRect();
    const hitRadius = event.pointerType === 'touch' ? Math.max(TOUCH_RADIUS, layout.glyph) : layout.glyph * 0.6;
    const point = { x: event.clientX - rect.left, y: event.clientY - rect.top };
    const { playing, factor } = run.state();
    const isInspecting = arrangement.getState().panels.includes('inspector');
    const lag = playing ? factor * 1000 * (isInspecting ? INSPECTING_LAG_MS : LAG_MS) : 0;
    const { flights } = run.drawnFrame();
    const time = run.playhead();
    const among = (isIncluded: (flight: Flight) => boolean, radius = hitRadius) =>
      hitTestFlights({ flights: drawnFlights(flights, drawn).filter(isIncluded), barriers, time }, layout, point, radius, lag);
    const isOn = (selector: string) => event.target instanceof Element && event.target.closest(selector) !== null;
    const isOnScissors = isOn('[data-offer]') || isNearScissors(point);
    if (isOn(CONTROLS_SELECTOR)) return undefined;
    // Heartbeats cross every link all the time, so they would catch clicks that are meant to cut it.
    const hasHeartbeats = playing ? isInspecting && !isOnScissors : !isOn('[data-offer]');
    const isClickable = ({ kind }: Flight) => hasHeartbeats || !kind.startsWith('heartbeat');
    const isSlow = (each: Flight) =>
      isClickable(each) && (!playing || each.arrivesAt - each.sentAt >= factor * 1000 * SLOW_FLIGHT_MS);
    // The user cannot avoid the fast messages that pass the scissors.
    if (playing && isOnScissors) return among(isSlow);
    const label = labels.current.findLast((each) => distanceTo(labelRectAt(each, time), point) <= 0);
    const reach = isOn('[data-link], [data-offer]') ? layout.glyph / 2 + NEAR_MISS : 0;
    // Of messages that overlap, the one with entries is meant. A near miss must not cut a link.
    return (
      among(({ kind }) => kind === 'append') ??
      among(isClickable) ??
      among((each) => each.id === label?.flight && isClickable(each), Number.POSITIVE_INFINITY) ??
      among((each) => each.kind === 'append' && isSlow(each), reach) ??
      among(isSlow, reach)
    );
  };
  const isNearScissors = ({ x, y }: Point): boolean => {
    const { hovered } = selection.getState();
    if (hovered?.type !== 'link') return false;
    const middle = scissorsPosition(layout, hovered.a, hovered.b);
    return Math.hypot(x - middle.x, y - middle.y) <= SCISSORS_RADIUS;
  };
  return {
    flight,
    labels,
    clicked: isSelected && !hasInspector ? clicked : undefined,
    hover(event) {
      if (event.pointerType !== 'touch') setFlight(hitTest(event)?.flight.id);
    },
    leave: () => setFlight(undefined),
    press(event) {
      pressed.current = hitTest(event);
    },
    click() {
      const hit = pressed.current;
      pressed.current = undefined;
      setClicked(hit);
      if (hit === undefined) return false;
      const item = { type: 'flight', flight: hit.flight.id, sentAt: hit.flight.sentAt } as const;
      const { viewMode, panels } = arrangement.getState();
      const isShown = panels.includes('inspector') || panels.includes('rules');
      if (!hasInspector) selection.getState().select(item);
      // A panel would take the room of the log.
      else if (!isShown && (viewMode === 'simple' || settings.getState().isPresentationMode)) openMenu(hit);
      else showDetails(item);
      return true;
    },
  };
}

/** Hit radius of a message for touch input, px. */
const TOUCH_RADIUS = 18;
/** A click on a link this close to the edge of a slow message is meant for the message, px. */
const NEAR_MISS = 28;
/** A user can aim at a message whose flight takes this long in real time. */
const SLOW_FLIGHT_MS = 400;
/** A moving message is also hit where it was this long ago, in real time, to allow for the user's reaction time. */
const LAG_MS = 200;
/** While the inspector is open, a click is more likely meant for a message than for its link. */
const INSPECTING_LAG_MS = 500;
/** Hit radius of the scissors in the middle of a link, px. */
const SCISSORS_RADIUS = 16;
/** These take priority over messages. */
const CONTROLS_SELECTOR = '[data-stage-member], [data-wall], button';

interface FlightTooltipProps {
  readonly tip: Pick<FlightTooltipState, 'flight' | 'clicked' | 'leave'>;
  readonly plan: StagePlan;
}

export function FlightTooltip({ tip, plan: { layout, partition } }: FlightTooltipProps) {
  const frame = usePublishedFrame((current) => current);
  const { stage: messages, headline } = useMessages();
  const run = useRun();
  const { selection } = useApp();
  const popups = usePopups();
  const hasInspector = useHasInspector();
  const flight = frame.flights.find((each) => each.id === tip.flight);
  const place = flight && flightPosition(flight, run.playhead(), layout, partition.barriers, false);
  const hit = flight === undefined || place === undefined ? tip.clicked : { flight, at: place };
  // The user may have rewound to before the message was sent.
  if (popups === undefined || hit === undefined || frame.time < hit.flight.sentAt) return undefined;
  const { at } = hit;
  const { from, to, term } = hit.flight;
  const rejection = refusalOn(frame, hit.flight);
  const badge = faultBadgeOf(hit.flight);
  const close = () => {
    tip.leave();
    if (tip.clicked !== undefined) selection.getState().select(undefined);
  };
  return (
    <StageAnchor center={at} radius={layout.glyph / 2}>
      {(anchor) => (
        <popups.Tooltip anchor={anchor} side="top" variant="label" onEscape={close}>
          <b>{describeFlight(hit.flight, messages.flight)}</b>
          <span>{messages.flightRoute(memberName(from), memberName(to), term)}</span>
          {rejection !== undefined && <span>{headline.refused(rejection)}</span>}
          {badge !== undefined && <span>{messages.effects[badge]}</span>}
          {at.fate === 'dead' && <span>{messages.lost}</span>}
          {hasInspector && <span>{messages.clickToInspect}</span>}
        </popups.Tooltip>
      )}
    </StageAnchor>
  );
}

/** The reason for the rejection, if this message rejects a vote or pre-vote. */
function refusalOn(frame: Frame, { refusal, to }: Flight): ReturnType<typeof toVoteRejection> | undefined {
  const candidate = frame.members[to - 1];
  return candidate && refusal && toVoteRejection(frame, candidate, refusal);
}

export function describeFlight(
  flight: Pick<Flight, 'kind' | 'count' | 'index' | 'carriesRead'>,
  messages: ReturnType<typeof useMessages>['stage']['flight'],
): string {
  switch (flight.kind) {
    case 'append':
      return messages.append(flight.count, flight.index);
    case 'ack':
      return messages.ack(flight.index);
    case 'reject':
      return messages.reject(flight.index);
    case 'snapshot':
      return messages.snapshot(flight.index);
    case 'heartbeat':
      return flight.carriesRead ? messages.readHeartbeat : messages.heartbeat;
    default:
      return messages[flight.kind];
  }
}
