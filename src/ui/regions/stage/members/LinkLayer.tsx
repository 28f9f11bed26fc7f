/** The SVG layer of all links, with the handlers that cut and heal them. */
import { useCallback } from 'react';
import { cutState } from '../../../../view/index.ts';
import { useHouse, useWords } from '../../../core/appContext.tsx';
import { hamperedAt } from '../../../core/run/pausesAndDelays.ts';
import { shallow, useFrame, useRun, useRunState, useSelection } from '../../../core/hooks.ts';
import { memberPairs, type StageLayout } from '../geometry/layout.ts';
import type { Segment } from '../geometry/primitives.ts';
import { LinkMark, LinkOffer } from './PeerLink.tsx';
import { type LinkView, linkView, sayLink, waitingFor } from './linkView.ts';
import type { Menus } from './useMenus.ts';

interface LinkLayerProps {
  readonly className: string | undefined;
  readonly layout: StageLayout;
  readonly menus: Menus;
  /** The wall that is being drawn or suggested. */
  readonly draft: Segment | undefined;
  /** The user is drawing it. */
  readonly isDrawing: boolean;
  /** Members in islands without a quorum, whose background is shaded. */
  readonly sunk: ReadonlySet<number>;
}

export function LinkLayer({ className, layout, menus, draft, isDrawing, sunk }: LinkLayerProps) {
  const { acts, selection, verbs } = useHouse();
  const words = useWords().stage;
  const run = useRun();
  const waiting = useRunState((state) => state.waiting);
  const hovered = useSelection((state) => state.hovered);
  const names = useFrame((frame) => frame.members.map((member) => member.name), shallow);
  const { link, links: roving, leaveLink } = menus;
  const showsControls = (a: number, b: number) =>
    !isDrawing && ((hovered?.type === 'link' && hovered.a === a && hovered.b === b) || (link?.a === a && link.b === b));
  const views = useFrame((frame) => {
    const hampered = hamperedAt(run, frame.time);
    return memberPairs(layout.members.map((place) => place.ordinal)).map(([a, b]) =>
      linkView(frame, a, b, { layout, hampered, offered: showsControls(a, b), draft, waiting, sunk }),
    );
  }, sameViews);
  const onPress = useCallback(
    (a: number, b: number) => {
      leaveLink(a, b);
      // While playback is paused, a click toggles the latest pending action.
      const next = waitingFor(run.state().waiting, a, b);
      const isOpen = next === 'nothing' ? cutState(run.frame(), a, b) === 'none' : next === 'heal';
      if (isOpen) acts.cutLink(a, b);
      else acts.healLink(a, b);
      if (verbs.getState().mode === 'cut') verbs.getState().leave();
    },
    [acts, run, verbs, leaveLink],
  );
  const onHover = useCallback(
    (over: { readonly a: number; readonly b: number } | undefined) =>
      selection.getState().hover(over === undefined ? undefined : { type: 'link', ...over }),
    [selection],
  );
  const { openLink } = menus;
  const onMenu = useCallback(
    (a: number, b: number, x: number, y: number) => {
      // The menu takes over from the Cut tool.
      if (verbs.getState().mode === 'cut') verbs.getState().leave();
      openLink(a, b, x, y);
    },
    [openLink, verbs],
  );
  const onMove = useCallback((a: number, b: number, pressed: string) => roving.move(`${a}-${b}`, pressed), [roving.move]);
  const name = (member: number) => names[member - 1] ?? '';
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a <g> is not interactive
    <g role="group" aria-label={words.links} className={className}>
      {views.map((view) => (
        <LinkMark
          key={`${view.a}-${view.b}`}
          view={view}
          layout={layout}
          tabbable={roving.tabbable === `${view.a}-${view.b}`}
          label={sayLink(view, name, words)}
          buttonRef={roving.keep(`${view.a}-${view.b}`)}
          onPress={onPress}
          onMenu={onMenu}
          onHover={onHover}
          onMove={onMove}
        />
      ))}
      {views.map(
        (view) =>
          view.offered && (
            <LinkOffer
              key={`offer ${view.a}-${view.b}`}
              view={view}
              layout={layout}
              onPress={onPress}
              onMenu={onMenu}
              onHover={onHover}
            />
          ),
      )}
    </g>
  );
}

function sameViews(a: readonly LinkView[], b: readonly LinkView[]): boolean {
  return a.length === b.length && a.every((view, i) => shallow(view, b[i]));
}
