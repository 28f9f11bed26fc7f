/** The SVG layer of all links, with the handlers that cut and heal them. */

import { type CSSProperties, useCallback } from 'react';
import { createPortal } from 'react-dom';
import { deepEqual } from '../../../../base/index.ts';
import { cutState } from '../../../../view/index.ts';
import type { Links } from '../../../../workers/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame, useRun, useSelection } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { memberPairs, type StageLayout } from '../geometry/layout.ts';
import type { Menus } from '../menus/useMenus.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { labelLink, linkView } from './linkView.ts';
import { LinkControls, PeerLink } from './PeerLink.tsx';

interface LinkLayerProps {
  readonly className: string | undefined;
  readonly plan: StagePlan;
  readonly menus: Menus;
  /** The links that the current drag would cut. */
  readonly draft: Links | undefined;
  /** Receives the controls of the hovered link, which belong above the members. */
  readonly topLayer: Element | null;
}

export function LinkLayer({ className, plan, menus, draft, topLayer }: LinkLayerProps) {
  const { layout, partition } = plan;
  const { actions, selection, stageTool } = useApp();
  const all = useMessages();
  const messages = all.stage;
  const run = useRun();
  const drawn = useDrawn();
  const hovered = useSelection((state) => (state.hovered?.type === 'link' ? state.hovered : undefined));
  const { link, links: roving, leaveLink } = menus;
  const showsControls = (a: number, b: number) =>
    draft === undefined && ((hovered?.a === a && hovered.b === b) || (link?.a === a && link.b === b));
  const views = useFrame(
    (frame) =>
      memberPairs(drawn.links ? layout.members.map((place) => place.ordinal) : []).map(([a, b]) =>
        linkView(frame, a, b, { network: partition, showsControls: showsControls(a, b), drawn, draft, messages: all }),
      ),
    deepEqual,
  );
  const onPress = useCallback(
    (a: number, b: number, isBeside = false) => {
      leaveLink(a, b);
      if (isBeside && stageTool.getState().mode !== 'cut') return;
      if (cutState(run.drawnFrame(), a, b) === 'none') actions.cutLink(a, b);
      else actions.healLink(a, b);
      if (stageTool.getState().mode === 'cut') stageTool.getState().leave();
    },
    [actions, run, stageTool, leaveLink],
  );
  const onHover = useCallback(
    (hoveredLink: { readonly a: number; readonly b: number } | undefined) =>
      selection.getState().hover(hoveredLink === undefined ? undefined : { type: 'link', ...hoveredLink }),
    [selection],
  );
  const { openLink } = menus;
  const onMenu = useCallback(
    (a: number, b: number, x: number, y: number) => {
      // The menu takes over from the Cut tool.
      if (stageTool.getState().mode === 'cut') stageTool.getState().leave();
      openLink(a, b, x, y);
    },
    [openLink, stageTool],
  );
  const shared = { layout, onPress, onMenu, onHover };
  const controls = views.map((view) => view.showsControls && <LinkControls key={`${view.a}-${view.b}`} view={view} {...shared} />);
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset */}
      {/* biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a <g> is not interactive */}
      <g role="group" aria-label={messages.links} className={className} style={scaleOf(layout)}>
        {views.map((view) => (
          <PeerLink
            key={`${view.a}-${view.b}`}
            view={view}
            tabbable={roving.tabbable === `${view.a}-${view.b}`}
            label={labelLink(view, messages)}
            refFor={roving.refFor}
            {...shared}
            onMove={roving.move}
          />
        ))}
      </g>
      {topLayer && createPortal(controls, topLayer)}
    </>
  );
}

/** Enlarged members have thicker links. */
function scaleOf({ radius }: StageLayout): CSSProperties {
  return { '--link-scale': Math.max(1, radius / 56) } as CSSProperties; // the type lacks custom properties
}
