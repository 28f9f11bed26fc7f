/**
 * First paint: draws a static cluster, or names the link that is opening, while the main bundle is still loading. It is a small
 * separate script that uses the stage's components without React. `src/ui/app/mount.tsx` replaces it with the app.
 */

import { prestartBus } from '../../../workers/index.ts';
import banner from '../../components/Banner.module.css';
import { browserLanguage, parseSettings } from '../../core/stores/settings.ts';
import { applyRegionSizes, applyTheme } from '../../core/theme/applyTheme.ts';
import { createTokens } from '../../core/theme/cssTokens.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { fixScale, measureWindow } from '../../core/theme/windowSize.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import headline from '../../regions/headline/Headline.module.css';
import quickActions from '../../regions/headline/QuickActions.module.css';
import phoneBars from '../../regions/phone/PhoneBars.module.css';
import { linkSegment, memberPairs, positionOf } from '../../regions/stage/geometry/layout.ts';
import type { RingLayout } from '../../regions/stage/geometry/layoutTypes.ts';
import { crownBand } from '../../regions/stage/geometry/memberBounds.ts';
import { baseRadiusOf, chooseMiniLog, fitRing } from '../../regions/stage/geometry/ring.ts';
import { LinkLine, lengthOf, linkTransform } from '../../regions/stage/links/LinkLine.tsx';
import link from '../../regions/stage/links/PeerLink.module.css';
import { LeaderMark, Name } from '../../regions/stage/members/LeaderMarkAndName.tsx';
import member from '../../regions/stage/members/MemberNode.module.css';
import { MemberShape } from '../../regions/stage/members/MemberShape.tsx';
import type { MemberView } from '../../regions/stage/members/memberView.ts';
import stage from '../../regions/stage/Stage.module.css';
import topbar from '../../regions/topbar/TopBar.module.css';
import { showsWelcome } from '../firstVisit.ts';
import { initialRunSource } from '../initialRunSource.ts';
import left from '../layouts/desktop/ClusterColumn.module.css';
import right from '../layouts/desktop/DataColumn.module.css';
import desktop from '../layouts/desktop/Desktop.module.css';
import phone from '../layouts/phone/Phone.module.css';
import workspace from '../layouts/Workspace.module.css';
import { linkKindOf, showOpeningNotice } from '../openingNotice.ts';
import { readUrlParams, resumesStoredRun } from '../urlParams.ts';
import { BLANK_RUN_VIEW, DEFAULT_RUN_VIEW } from './prebuiltMemberViews.ts';
import { preloadChunks } from './preloadChunks.ts';

/** Skipped if `public/begin.js` has shown an error, and for the presenter notes and the live page. */
const { notes, isLive, embed } = readUrlParams(window.location.search);
if (document.getElementById('root')?.firstChild === null && notes === undefined && !isLive) {
  try {
    const { worker, chunks = '{}' } = document.currentScript?.dataset ?? {};
    if (embed !== undefined) fixScale(document.documentElement);
    draw(document.documentElement);
    if (worker !== undefined) prestartBus(worker);
    preloadChunks(JSON.parse(chunks));
  } catch (error) {
    // The app still loads without the first paint.
    console.warn('etcdscope: no first picture', error);
  }
}

function predictCluster(): readonly MemberView[] {
  const params = readUrlParams(window.location.search);
  const { seed, quotaBytes = 0, preset = 'etcd' } = params;
  // The number of members in a saved or shared run is not known yet.
  if (initialRunSource(window.location, resumesStoredRun(params)) !== undefined) return [];
  const isDefaultRun = (seed ?? DEFAULT_RUN_VIEW.seed) === DEFAULT_RUN_VIEW.seed && quotaBytes === 0 && preset === 'etcd';
  return (isDefaultRun ? DEFAULT_RUN_VIEW : BLANK_RUN_VIEW).members;
}

function draw(root: HTMLElement): void {
  const { theme = 'system', hall = false, sizes = {}, visits = 0, language } = parseSettings(WEB_STORAGE.settings.read());
  const tokens = createTokens(root);
  applyTheme(root, { theme, isPresentationMode: hall }, tokens);
  applyRegionSizes(root, sizes);
  const linkKind = linkKindOf(window.location);
  if (linkKind !== undefined) {
    showOpeningNotice(linkKind, language ?? browserLanguage());
    return;
  }

  const members = predictCluster();
  const placeholder = document.createElement('div');
  placeholder.id = 'opening';
  placeholder.ariaHidden = 'true';
  const isPhone = measureWindow(root).form !== 'desktop';
  if (isPhone && showsWelcome(window.location, visits))
    placeholder.append(
      element(
        <div className={banner.welcome}>
          <div className={banner.row} />
        </div>,
      ),
    );
  const container = element(<div className={isPhone ? phone.picture : left.stage} />);
  placeholder.append(
    element(
      <div className={workspace.workspace}>
        <div className={workspace.layout}>
          {isPhone ? <PhoneSkeleton>{container}</PhoneSkeleton> : <DesktopSkeleton>{container}</DesktopSkeleton>}
        </div>
      </div>,
    ),
  );
  document.body.append(placeholder);
  const box = { width: Math.floor(container.clientWidth), height: Math.floor(container.clientHeight) };
  const ordinals = members.map(({ ordinal }) => ordinal);
  // The positions do not depend on the font.
  const base = baseRadiusOf(tokens);
  const pageScale = tokens.scale();
  const layout = fitRing(ordinals, box, base, { pageScale, miniLog: chooseMiniLog(ordinals, box, base, pageScale) });
  container.append(element(<Cluster members={members} layout={layout} />));
}

/** The casts hold because JSX here returns DOM elements (staticJsxRuntime.ts), which can be used as children again. */
function element(jsx: React.ReactNode): HTMLElement & React.ReactElement {
  return jsx as unknown as HTMLElement & React.ReactElement;
}

/** The regions of `src/ui/app/layouts/desktop/DesktopLayout.tsx`, empty. */
function DesktopSkeleton({ children }: { readonly children: React.ReactNode }) {
  return (
    <div className={desktop.desktop}>
      <header className={topbar.bar} />
      <div className={desktop.grid} data-grid="columns">
        <div className={left.column}>
          <div className={left.headline} data-is-fixed />
          {children}
          <div className={left.actions} />
        </div>
        <div className={right.column} />
      </div>
    </div>
  );
}

function PhoneSkeleton({ children }: { readonly children: React.ReactNode }) {
  return (
    <div className={phone.phone} data-grid="stage">
      <div className={`${phone.top} ${topbar.bar}`} />
      <div className={phone.status}>
        <BlankHeadline />
      </div>
      <div className={`${phone.actions} ${quickActions.bar}`} data-form="tiles" />
      {children}
      <div className={phone.console} />
      <div className={`${phone.playback} ${phoneBars.playback}`} />
      <div className={`${phone.tabs} ${phoneBars.tabs}`} />
    </div>
  );
}

/** Reserves the headline's space. Its text appears when the app mounts. */
function BlankHeadline() {
  return (
    <header className={headline.headline} data-form="compact" data-content="lines" data-has-actions>
      <div className={headline.firstLine} />
      <div className={headline.secondLine} />
    </header>
  );
}

function Cluster({ members, layout }: { readonly members: readonly MemberView[]; readonly layout: RingLayout }) {
  const { width, height } = layout.box;
  const isLeader = (ordinal: number) => members[ordinal - 1]?.role === 'leader';
  return (
    <svg className={stage.picture} width={width} height={height} role="presentation">
      <g>
        {memberPairs(members.length).map(([a, b]) => {
          const segment = linkSegment(layout, a, b);
          return (
            <g
              key={`${a}-${b}`}
              className={link.link}
              data-cut="none"
              data-emphasis={isLeader(a) || isLeader(b) ? 'leader' : 'quiet'}
            >
              <g transform={linkTransform(segment)}>
                <LinkLine cut="none" walled={false} length={lengthOf(segment)} showsControls={false} />
              </g>
            </g>
          );
        })}
      </g>
      <g>
        {members.map((view) => {
          const { x, y } = positionOf(layout, view.ordinal);
          return (
            <g
              key={view.ordinal}
              className={member.member}
              transform={`translate(${x} ${y})`}
              data-first-member={view.ordinal}
              data-hue={termHue(view.term)}
              data-role={view.role}
              data-health={view.health}
              data-leader-mark={view.leaderMark}
            >
              <circle className={member.clear} r={layout.gap} />
              {isLeader(view.ordinal) && <LeaderMark layout={layout} band={crownBand(layout)} />}
              <MemberShape view={view} layout={layout} />
              <Name view={view} layout={layout} />
            </g>
          );
        })}
      </g>
    </svg>
  );
}
