/** The cluster diagram at the playhead: composes members, links, in-flight messages, walls and islands. See README.md. */

import { memo, useMemo, useRef, useState } from 'react';
import { cutState } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import {
  useArrangement,
  useFrame,
  usePainter,
  useRun,
  useRunState,
  useSelection,
  useSettings,
  useSites,
  useStageTool,
} from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { useShownKey } from '../../core/selection/followedKey.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { ActionTarget, useActionTarget } from './ActionTarget.tsx';
import { FlightTooltip, useFlightTooltip } from './canvas/FlightTooltip.tsx';
import { StageCanvas } from './canvas/StageCanvas.tsx';
import { ClientCards, ClientCardsProvider, ClientLines } from './clients/ClientLayer.tsx';
import { ClientList } from './clients/ClientList.tsx';
import { placedOrdinals, type StageLayout, scissorsPosition } from './geometry/layout.ts';
import type { Box } from './geometry/primitives.ts';
import { useBox } from './geometry/useBox.ts';
import { FaultLabels } from './links/FaultLabels.tsx';
import { LinkLayer } from './links/LinkLayer.tsx';
import { MemberBadges } from './members/Badges.tsx';
import { FirstRunHint, useFirstRunHint } from './members/FirstRunHint.tsx';
import { MemberLayer } from './members/MemberLayer.tsx';
import { UnplacedMembers } from './members/UnplacedMembers.tsx';
import { type Menus, useMenus } from './menus/useMenus.ts';
import { PastFrame } from './PastFrame.tsx';
import { islandLabelKindOf } from './plan/planStage.ts';
import styles from './Stage.module.css';
import { StageA11y } from './StageA11y.tsx';
import { FOOTER_HEIGHT, isFooterPart, StageFooter } from './StageFooter.tsx';
import { Tally } from './Tally.tsx';
import { type StageOptions, useStagePlan } from './useStagePlan.ts';
import { MoveButtons, useSideMoves } from './walls/MoveButtons.tsx';
import { SidesNote } from './walls/SidesNote.tsx';
import { useStageDrag } from './walls/useStageDrag.ts';
import { DraftWalls, DraggedMember, IslandLabels, IslandShading, OneWayArc, WallGrip, Walls } from './walls/Walls.tsx';

const Nothing = () => undefined;
const StageMenus = lazyComponent(() => import('./menus/StageMenus.tsx').then((module) => module.StageMenus), Nothing);
const FlightLabels = lazyComponent(() => import('./flightLabels/FlightLabels.tsx').then((module) => module.FlightLabels), Nothing);

/** Fills its container. Draws nothing until the container has been measured. */
export const Stage = memo(function Stage({
  hasMiniLogs = false,
  hasRevisions = false,
  hasRolesOnly = false,
  animatesResize = false,
  isPastMarked = false,
}: Partial<StageOptions>) {
  const { tokens } = useApp();
  const element = useRef<HTMLElement>(null);
  const measured = useBox(element);
  const drawn = useDrawn();
  const hasFooter = Object.keys(drawn).some(isFooterPart);
  // A footer that comes and goes would move the members from stop to stop.
  const hasFooterRoom = useRunState(({ annotations }) => annotations.marks.some(({ draw }) => draw?.some(isFooterPart)));
  const footerHeight = hasFooter || hasFooterRoom ? Math.round(FOOTER_HEIGHT * tokens.scale()) : 0;
  const height = (measured?.height ?? 0) - footerHeight;
  const box = useMemo(() => measured && { ...measured, height }, [measured, height]);
  return (
    <section ref={element} className={styles.stage} data-region="stage" aria-label={useMessages().stage.title}>
      {box !== undefined && box.width > 40 && box.height > 40 && (
        <Cluster
          box={box}
          animatesResize={animatesResize}
          isPastMarked={isPastMarked}
          hasRolesOnly={hasRolesOnly}
          hasMiniLogs={hasMiniLogs && drawn.log === true}
          hasRevisions={hasRevisions && drawn.storeDetails === true}
        />
      )}
      {hasFooter && <StageFooter />}
    </section>
  );
});

/**
 * Subscribes only to state that rarely changes: membership, walls and menus. Each layer subscribes to per-message state itself, so
 * that ten updates a second do not re-render the whole stage.
 */
function Cluster({ box, ...options }: StageOptions & { readonly box: Box }) {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const atLive = useRunState((state) => state.atLive);
  const isReady = useRunState((state) => state.phase !== 'starting');
  const mode = useStageTool((state) => state.mode);
  const selected = useSelection((state) => state.selected);
  const hasLabels = useArrangement((shown) => shown.labelsMessages);
  const showsLabels = useSettings((settings) => settings.showsMessageLabels) && hasLabels;
  const drawn = useDrawn();
  const moves = useSideMoves();
  const showsMoves = moves?.showsAll === true;
  const plan = useStagePlan(box, options, showsMoves);
  const { layout, partition } = plan;
  const { width, height } = layout.box;
  const menus = useMenus(layout);
  const isChoosing = useStageTool((state) => state.partitionsBeforeMoves !== undefined);
  const drag = useStageDrag(plan);
  const tip = useFlightTooltip(plan, menus.setMessage);
  const pressTarget = useActionTarget();
  const [topLayer, setTopLayer] = useState<Element | null>(null);
  const { preview } = drag;
  const showsTooltip = tip.flight !== undefined || tip.clicked !== undefined;
  const highlighted = menus.message?.flight.id ?? tip.flight ?? (selected?.type === 'flight' ? selected.flight : 0);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a click on the background closes menus, as Esc does
    // biome-ignore lint/a11y/noStaticElementInteractions: a drag draws a wall; the Partition button and the members' buttons do the same
    <div
      className={styles.cluster}
      data-tool={mode}
      data-on-message={mode === 'none' && tip.flight !== undefined}
      data-past={!atLive}
      data-drawing={preview !== undefined}
      title={atLive || options.isPastMarked || !drawn.quickActions ? undefined : messages.past}
      onPointerDown={(event) => {
        drag.start(event);
        tip.press(event);
      }}
      onPointerMove={tip.hover}
      onPointerLeave={tip.leave}
      onKeyDownCapture={(event) => (event.key === 'Enter' || event.key === ' ') && pressTarget(event)}
      onClickCapture={(event) => {
        if (pressTarget(event)) return;
        // While a tool is active, a click targets the link and not a message on it.
        if (mode === 'none' && tip.click()) event.stopPropagation();
      }}
      onClick={(event) => {
        if (event.target instanceof Element && event.target.closest('[role=button],button,[role=menu],[role=toolbar]') === null) {
          menus.close(false);
        }
      }}
    >
      <A11yDescription past={!atLive} />
      {moves !== undefined && <MoveButtons layout={layout} moves={moves} />}
      <ClientCardsProvider plan={plan} hasNote={showsMoves}>
        <svg className={styles.picture} width={width} height={height} viewBox={`0 0 ${width} ${height}`} role="presentation">
          <IslandShading islands={partition.islands} />
          <ClientLines plan={plan} />
          <WallGrip walls={partition.walls} />
          <LinkLayer className={styles.links} plan={plan} menus={menus} draft={preview?.gesture.links} topLayer={topLayer} />
          {preview !== undefined && <DraftWalls {...preview} />}
          {partition.oneWay && <OneWayArc {...partition.oneWay} fontSize={layout.fontSize} />}
          <Walls walls={partition.walls} onRemove={actions.removeWall} />
        </svg>
        <StageCanvas className={styles.canvas} plan={plan} highlighted={highlighted} labels={tip.labels}>
          {(onLabels) => showsLabels && <FlightLabels plan={plan} onChange={onLabels} />}
        </StageCanvas>
        {options.isPastMarked && <PastFrame note={plan.pastNote} />}
        <svg className={styles.foreground} width={width} height={height} role="presentation">
          <FaultLabels plan={plan} />
          <UnplacedMembers plan={plan} />
          <Tally fontSize={layout.smallFontSize} />
          <MemberLayer className={styles.members} plan={plan} menus={menus} hasRevisions={options.hasRevisions} />
          <g className={styles.members}>
            <ClientCards />
          </g>
          {/* React listens for the focus on a portal's container, and Chromium makes such an SVG element a Tab stop. */}
          <g ref={setTopLayer} tabIndex={-1} />
        </svg>
        {showsMoves && <SidesNote fontSize={layout.fontSize} />}
      </ClientCardsProvider>
      {plan.hasList && <ClientList plan={plan} />}
      <svg className={styles.badges} width={width} height={height} aria-hidden="true">
        {layout.members.map((position) => (
          <MemberBadges
            key={position.ordinal}
            position={position}
            letter={islandLabelKindOf(drawn) !== 'none' || isChoosing ? partition.letters.get(position.ordinal) : undefined}
            layout={layout}
          />
        ))}
        {preview?.member !== undefined && <DraggedMember {...preview.member} radius={layout.radius} />}
      </svg>
      <IslandLabels islands={partition.islands} layout={layout} />
      <ActionTarget layout={layout} />
      {showsTooltip && menus.message === undefined && preview === undefined && <FlightTooltip tip={tip} plan={plan} />}
      <StageHint layout={layout} menus={menus} isDragging={preview !== undefined} isHidden={showsTooltip || !drawn.quickActions} />
      {isReady && <StageMenus layout={layout} menus={menus} />}
    </div>
  );
}

/** Speech is no faster than this. */
const SCREEN_READER_INTERVAL_MS = 500;

const A11yDescription = memo(function A11yDescription({ past }: { readonly past: boolean }) {
  const run = useRun();
  const [frame, setFrame] = useState(run.publishedFrame);
  const described = useRef({ state: frame, atMs: Number.NEGATIVE_INFINITY });
  usePainter((shown, nowMs) => {
    const state = shown.discreteFrame();
    const next = shown.drawnFrame();
    const { playing, isScrubbing } = shown.state();
    if (isScrubbing || (playing && nowMs - described.current.atMs < SCREEN_READER_INTERVAL_MS)) return;
    // Besides the discrete state, it has the leases' countdowns, the number of messages and, while paused, the rings.
    const isSameState =
      state === described.current.state && next.leases.length === 0 && next.flights.length === frame.flights.length;
    if (isSameState && (playing || next.time === frame.time)) return;
    described.current = { state, atMs: nowMs };
    setFrame(next);
  });
  return (
    <StageA11y
      frame={frame}
      past={past}
      followedKey={useShownKey()}
      hasRings={!useRunState((state) => state.playing)}
      sites={useSites()}
      clients={useRunState(({ annotations }) => annotations.clients)}
    />
  );
});

interface StageHintProps {
  readonly layout: StageLayout;
  readonly menus: Menus;
  readonly isDragging: boolean;
  /** A message's tooltip is open. The hint would cover it, and a click on a message selects it instead of cutting its link. */
  readonly isHidden: boolean;
}

/** On first visits, a hint that explains how to cut the hovered link. */
function StageHint({ layout, menus, isDragging, isHidden }: StageHintProps) {
  const atLive = useRunState((state) => state.atLive);
  const hovered = useSelection((state) => (state.hovered?.type === 'link' ? state.hovered : undefined));
  // A member can leave the stage while its link is hovered or focused.
  const isOnStage = hovered !== undefined && [hovered.a, hovered.b].every((member) => placedOrdinals(layout).includes(member));
  const hoveredLink = isOnStage && !isDragging && menus.link === undefined ? hovered : undefined;
  const isOpen = useFrame((frame) => hoveredLink !== undefined && cutState(frame, hoveredLink.a, hoveredLink.b) === 'none');
  const hintId = useFirstRunHint(atLive && !isHidden && isOpen ? 'cut' : undefined);
  const at = hoveredLink === undefined ? { x: 0, y: 0 } : scissorsPosition(layout, hoveredLink.a, hoveredLink.b);
  return <FirstRunHint hintId={hintId} at={{ x: at.x, y: at.y - 18 }} />;
}
