/** One interactive link between two members. A click cuts or heals it; the arrow beside the scissors opens its menu. */

import { type KeyboardEvent, type MouseEvent, memo, type PointerEvent, type Ref, useRef } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { shortcutKeyOf } from '../../../core/keyboard/keyEvents.ts';
import { linkSegment, nearestLink, type StageLayout, scissorsFraction, scissorsPosition } from '../geometry/layout.ts';
import { distanceToSegment } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import { LinkLine, lengthOf, linkTransform } from './LinkLine.tsx';
import type { LinkView } from './linkView.ts';
import styles from './PeerLink.module.css';

interface PeerLinkProps {
  readonly view: LinkView;
  readonly layout: StageLayout;
  readonly tabbable: boolean;
  readonly label: string;
  readonly refFor: (id: string) => Ref<SVGGElement>;
  /** @param isBeside a finger touched down too far from the line to mean it for certain, or on a line that a wall replaces */
  readonly onPress: (a: number, b: number, isBeside?: boolean) => void;
  readonly onMenu: (a: number, b: number, x: number, y: number) => void;
  readonly onHover: (link: { readonly a: number; readonly b: number } | undefined) => void;
  readonly onMove: (id: string, key: string) => void;
}

/** A tap further from a link only shows its controls, px. */
const TAP_DISTANCE = 12;

export const PeerLink = memo(function LinkMark(props: PeerLinkProps) {
  const { view, layout, tabbable, label, refFor, onPress, onMenu, onHover, onMove } = props;
  const { a, b, cut } = view;
  const segment = linkSegment(layout, a, b);
  const length = lengthOf(segment);
  const fraction = scissorsFraction(layout, a, b);
  const scissors = scissorsPosition(layout, a, b);
  const isTapBeside = useRef(false);
  const pointOf = ({ currentTarget, clientX, clientY }: MouseEvent<SVGGElement>) => {
    const { x = 0, y = 0 } = currentTarget.ownerSVGElement?.getBoundingClientRect() ?? {};
    return { x: clientX - x, y: clientY - y };
  };
  /** The hit areas of links overlap, so the target is the link nearest to the pointer. */
  const targetLink = (event: MouseEvent<SVGGElement>) => nearestLink(layout, pointOf(event)) ?? ([a, b] as const);
  /** A tap shows the controls only with its click. On focus they would appear under the finger and take the end of the press. */
  const isPressed = useRef(false);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      onPress(a, b);
    } else if (shortcutKeyOf(event) === 'm') {
      event.preventDefault();
      onMenu(a, b, scissors.x, scissors.y);
    } else if (event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      onMove(`${a}-${b}`, event.key);
    }
  };
  const onPointerDown = (event: PointerEvent<SVGGElement>) => {
    isTapBeside.current = false;
    if (event.pointerType !== 'touch') return;
    const link = targetLink(event);
    const isHidden = view.walled && !view.showsControls;
    // The browser moves the click that follows onto its target.
    isTapBeside.current = isHidden || distanceToSegment(linkSegment(layout, ...link), pointOf(event)) > TAP_DISTANCE;
  };
  const onContextMenu = (event: MouseEvent<SVGGElement>) => {
    event.preventDefault();
    const link = targetLink(event);
    const { x, y } = scissorsPosition(layout, ...link);
    onMenu(...link, x, y);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      ref={refFor(`${a}-${b}`)}
      className={styles.link}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-label={label}
      aria-describedby="stage-link-help"
      data-link={`${a}-${b}`}
      data-cut={cut}
      data-unreliable={view.rules.length > 0}
      data-emphasis={view.emphasis}
      data-walled={view.walled}
      data-offered={view.showsControls}
      data-would-cut={view.wouldCut}
      onClick={(event) => {
        isPressed.current = false;
        // A click that slipped has not moved the focus, and the controls stay until the link loses it.
        if (event.detail > 0) event.currentTarget.focus({ preventScroll: true, focusVisible: false });
        const [from, to] = event.detail === 0 ? [a, b] : targetLink(event);
        onHover({ a: from, b: to });
        onPress(from, to, event.detail > 0 && isTapBeside.current);
      }}
      onMouseDown={() => {
        isPressed.current = true;
      }}
      onKeyDown={onKeyDown}
      onContextMenu={onContextMenu}
      onPointerDown={onPointerDown}
      onPointerMove={(event) => {
        if (event.pointerType === 'touch') return;
        const [from, to] = targetLink(event);
        onHover({ a: from, b: to });
      }}
      onPointerLeave={() => onHover(undefined)}
      onFocus={() => isPressed.current || onHover({ a, b })}
      onBlur={() => {
        isPressed.current = false;
        onHover(undefined);
      }}
    >
      <g transform={linkTransform(segment)}>
        {view.showsControls && <path className={styles.underlay} d={`M0 0H${round(length)}`} />}
        <LinkLine
          cut={cut}
          walled={view.walled}
          arrowAt={view.arrowAt}
          length={length}
          fraction={fraction}
          showsControls={view.showsControls}
        />
        <path className={styles.focus} d={`M-4 -15H${round(length + 4)}V15H-4Z`} />
        <path className={styles.hit} d={`M0 0H${round(length)}`} />
      </g>
    </g>
  );
}, deepEqual);

type LinkControlsProps = Pick<PeerLinkProps, 'view' | 'layout' | 'onPress' | 'onMenu' | 'onHover'>;

/** A hovered link's cut or heal icon and menu button. Drawn on top, so that no other link or member takes the pointer first. */
export function LinkControls({ view, layout, onPress, onMenu, onHover }: LinkControlsProps) {
  const { linkMore } = useMessages().stage;
  const { a, b, cut } = view;
  const scissors = scissorsPosition(layout, a, b);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the link itself takes Enter for the toggle and M for the menu
    <g
      transform={`translate(${round(scissors.x)} ${round(scissors.y)})`}
      className={styles.hoverAction}
      data-offer={`${a}-${b}`}
      data-heals={cut !== 'none'}
      onClick={(event) => {
        event.stopPropagation();
        if (event.target instanceof Element && event.target.closest('[data-more]') !== null) onMenu(a, b, scissors.x, scissors.y);
        else onPress(a, b);
      }}
      onContextMenu={(event) => {
        event.preventDefault();
        onMenu(a, b, scissors.x, scissors.y);
      }}
      // Keeps the focus on the link, whose blur would unmount these controls before the click fires.
      onMouseDown={(event) => event.preventDefault()}
      onPointerEnter={() => onHover({ a, b })}
      // With touch, pointerleave fires before the click.
      onPointerLeave={(event) => event.pointerType !== 'touch' && onHover(undefined)}
    >
      <path className={styles.knob} d="M0 -14H24A14 14 0 0 1 24 14H0A14 14 0 0 1 0 -14Z" />
      {cut === 'none' ? <Scissors /> : <HealIcon />}
      <path className={styles.arrow} d="M14.5 -8V8M20 -2L24.5 2.5L29 -2" />
      {/* Clicks in the very middle fall through to the link. */}
      <rect className={styles.part} x={4} y={-14} width={11} height={28} />
      <rect className={styles.part} data-more={`${a}-${b}`} x={15} y={-14} width={23} height={28}>
        <title>{linkMore}</title>
      </rect>
    </g>
  );
}

function Scissors() {
  return (
    <g transform="scale(1.08) translate(-8 -8)" className={styles.scissors}>
      <circle cx={3} cy={4.8} r={1.9} />
      <circle cx={3} cy={11.2} r={1.9} />
      <path d="M4.4 5.9L14 12.4M4.4 10.1L14 3.6" />
    </g>
  );
}

function HealIcon() {
  return (
    <g transform="translate(-9 -9)" className={styles.rejoin}>
      <path d="M5.5 9H12.5" />
      <circle cx={3.4} cy={9} r={2.1} />
      <circle cx={14.6} cy={9} r={2.1} />
    </g>
  );
}
