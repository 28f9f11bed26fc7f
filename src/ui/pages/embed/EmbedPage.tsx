/** The embed page, for an iframe in a slide or article: the selected regions, playback controls and a link to the full app. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { loadRunFormat } from '../../../workers/index.ts';
import { Prompt } from '../../regions/console/ConsolePane.tsx';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { hasPicture, useRun, useRunState } from '../../core/hooks.ts';
import { Icon } from '../../components/Icon.tsx';
import { linkTo, publishedAt } from '../../persistence/importExport/runLink.ts';
import { momentOf } from '../../persistence/importExport/exportRun.ts';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import { NeededNow } from '../../regions/quorum/QuorumStatus.tsx';
import { shortLink } from '../../features/share/shareLink.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import { Statement } from '../../regions/headline/Headline.tsx';
import { TimelineBar } from '../../regions/timeline/TimelineBar.tsx';
import { Clock, Transport } from '../../regions/topbar/PlaybackControls.tsx';
import type { Embed, EmbeddedPart } from './embedParams.ts';
import styles from './EmbedPage.module.css';
import { useManners } from './useEmbedBehaviour.ts';

const PARTS: Readonly<Record<EmbeddedPart, () => ReactNode>> = {
  statement: Statement,
  stage: Stage,
  log: ReplicatedLog,
  needed: NeededNow,
  timeline: () => <TimelineBar />,
  console: Prompt,
};

export function Embedded({ embed }: { readonly embed: Embed }) {
  const run = useRun();
  const starting = useRunState(() => !hasPicture(run));
  const content = useRef<HTMLElement>(null);
  const isActive = useManners(content);
  return (
    <div className={styles.page} data-starting={starting}>
      <main ref={content} className={styles.content} data-held={isActive}>
        {embed.parts.map((part) => {
          const Part = PARTS[part];
          return (
            <div key={part} className={styles.part} data-part={part}>
              <Part />
            </div>
          );
        })}
      </main>
      <footer className={styles.bar}>
        <Transport />
        <Clock />
        <OpenInAppButton />
      </footer>
    </div>
  );
}

/** Opens the current state in the full app, in a new tab. */
function OpenInAppButton() {
  const messages = useWords();
  const { acts, sessions } = useHouse();
  const run = useRun();
  const [isOpening, setOpening] = useState(false);
  const [format, setFormat] = useState<Awaited<ReturnType<typeof loadRunFormat>>>();
  // Preloaded, because browsers allow `window.open` only during the click itself.
  useEffect(() => {
    loadRunFormat().then(setFormat, () => setOpening(false));
  }, []);
  const open = () => {
    if (format === undefined) return acts.missPart();
    setOpening(true);
    const linkWith = (address: string) => linkTo(window.location, address, publishedAt(document));
    const moment = momentOf(run, sessions(run), messages);
    window.open(shortLink(format, moment, linkWith) ?? window.location.pathname, '_blank', 'noopener');
    setOpening(false);
  };
  return (
    <button type="button" className={controls.button} data-kind="quiet" data-action="whole" disabled={isOpening} onClick={open}>
      <Icon name="send" />
      {messages.kept.whole}
    </button>
  );
}
