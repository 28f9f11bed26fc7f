/** The help dialog: introduction, a first step, the legend, available actions, keyboard shortcuts and the glossary. */

import { type ReactNode, useDeferredValue } from 'react';
import { autoSpeedOf, highestTermLeader } from '../../../view/index.ts';
import type { Scenario } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { GlossaryList } from '../../components/glossary/GlossaryList.tsx';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { ActionBarIcon, type ActionBarIconName, Icon } from '../../components/Icon.tsx';
import { SingleFileOffer } from '../../components/SingleFileOffer.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatSpeed } from '../../core/format/formatTime.ts';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { documentUrl } from '../../core/hosting/thisCopy.ts';
import type { HelpSection, OverlayProps } from '../../core/stores/overlay.ts';
import styles from './HelpDialog.module.css';
import { LegendSections } from './LegendSections.tsx';
import { ShortcutList } from './ShortcutList.tsx';

export function HelpDialog(props: OverlayProps['help']) {
  const messages = useMessages();
  const help = messages.help;
  const { guide, guideUrl } = messages.legend;
  const { overlay } = useApp();
  const close = () => overlay.getState().close('help');
  return (
    <Dialog title={help.title} size="page" onClose={close}>
      <p className={styles.intro}>
        <GlossaryText>{help.etcd}</GlossaryText>{' '}
        <a className={styles.guide} href={documentUrl(guideUrl)} target="_blank" rel="noreferrer">
          {guide}
        </a>
      </p>
      <ul className={`${styles.list} ${styles.begin}`}>
        <FirstStep />
      </ul>
      <Reference {...props} />
    </Dialog>
  );
}

/** The legend, controls, shortcuts and glossary. They are most of the dialog, so they render after its first paint. */
function Reference({ section }: OverlayProps['help']) {
  const messages = useMessages();
  const help = messages.help;
  const { licences } = messages.legend;
  const run = useRun();
  const isMounted = useDeferredValue(true, false);
  if (!isMounted) return <div className={styles.placeholder} />;
  const refOf = (id: HelpSection) => (id === section ? scrollToTop : undefined);
  return (
    <>
      <h3 ref={refOf('legend')} className={styles.heading}>
        {help.legend}
      </h3>
      <ul className={styles.columns}>
        <HelpItem mark={<TermColoursIcon />}>{help.colour}</HelpItem>
        <HelpItem mark={<HelpIcon name="cut" />}>{help.red}</HelpItem>
      </ul>
      <LegendSections />
      <h3 ref={refOf('controls')} className={styles.heading}>
        {help.controls}
      </h3>
      <ul className={styles.columns}>
        <HelpItem mark={<HelpIcon name="cut" />}>{help.link}</HelpItem>
        <HelpItem mark={<HelpIcon name="split" />}>{help.wall}</HelpItem>
        <HelpItem mark={<HelpIcon name="stop" />}>{help.member}</HelpItem>
        <HelpItem mark={<HelpIcon name="put" tone="neutral" />}>
          {help.type} {help.example}
        </HelpItem>
        <HelpItem mark={<PlayheadIcon />}>{help.time}</HelpItem>
        <HelpItem mark={<ClockIcon />}>
          {help.slow(latencyRange(run.scenario), formatSpeed(autoSpeedOf('decide', run.frame().timing)))}
        </HelpItem>
        <TutorialItem />
      </ul>
      <h3 ref={refOf('keys')} className={styles.heading}>
        {help.keys}
      </h3>
      <ShortcutList />
      <details ref={refOf('glossary')} className={styles.glossary} open={section === 'glossary'}>
        <summary className={styles.heading}>{help.glossary}</summary>
        <GlossaryList />
      </details>
      <SingleFileOffer name="etcdscope" />
      <p className={styles.intro}>
        <a className={styles.guide} href={documentUrl('THIRD-PARTY-NOTICES.txt')} target="_blank" rel="noreferrer">
          {licences}
        </a>
      </p>
    </>
  );
}

function scrollToTop(element: HTMLElement | null): void {
  element?.scrollIntoView();
}

/** Suggests a first action to new users, with a button that stops the leader. */
function FirstStep() {
  const messages = useMessages();
  const help = messages.help;
  const { actions, overlay, scheduler } = useApp();
  const run = useRun();
  const leader = useFrame((frame) => highestTermLeader(frame)?.ordinal);
  const mayAct = useRunState((state) => state.phase === 'ready') && leader !== undefined;
  const stopLeader = () => {
    overlay.getState().close('help');
    if (run.state().atLive) run.play();
    if (leader !== undefined) actions.stop(leader);
    scheduler.wake();
  };
  return (
    <HelpItem mark={<HelpIcon name="stop" />}>
      <span className={styles.step}>{help.first}</span>
      {mayAct && (
        <Button kind="primary" onClick={stopLeader}>
          {messages.chrome.crashLeader}
        </Button>
      )}
    </HelpItem>
  );
}

/** Opens the tutorial checklist, for users who follow the tutorial in another tab. */
function TutorialItem() {
  const { tutorial } = useMessages();
  const { overlay } = useApp();
  return (
    <HelpItem mark={<Icon name="check" />}>
      <Button onClick={() => overlay.getState().open('catalog', { initialTab: 'article' })}>{tutorial.title}</Button>
    </HelpItem>
  );
}

function HelpItem({ mark, children }: { readonly mark: ReactNode; readonly children: ReactNode }) {
  return (
    <li className={styles.item}>
      <span className={styles.mark} aria-hidden="true">
        {mark}
      </span>
      <span>{children}</span>
    </li>
  );
}

function HelpIcon({ name, tone = 'fault' }: { readonly name: ActionBarIconName; readonly tone?: 'fault' | 'neutral' }) {
  return (
    <span className={styles.action} data-tone={tone}>
      <ActionBarIcon name={name} />
    </span>
  );
}

function TermColoursIcon() {
  return (
    <svg aria-hidden="true" viewBox="0 0 36 24" width="36" height="24">
      {[1, 2, 3, 4].map((hue, i) => (
        <rect
          key={hue}
          data-hue={hue}
          x={i * 9 + 1}
          y={5}
          width={7}
          height={14}
          rx={2}
          fill="var(--term-fill)"
          stroke="var(--term-color)"
        />
      ))}
    </svg>
  );
}

function ClockIcon() {
  return (
    <svg aria-hidden="true" viewBox="0 0 36 24" width="36" height="24">
      <circle cx={18} cy={12} r={9.5} fill="none" stroke="var(--text)" strokeWidth={1.7} />
      <path
        d="M18 6.5V12L21.5 14"
        fill="none"
        stroke="var(--text)"
        strokeWidth={1.7}
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  );
}

function PlayheadIcon() {
  return (
    <svg aria-hidden="true" viewBox="0 0 36 24" width="36" height="24" data-hue="1">
      <path d="M0 10H22M0 17H22" stroke="var(--term-color)" strokeWidth={2.5} />
      <path d="M22 4V23" stroke="var(--text)" strokeWidth={2} />
      <path d="M17.5 1H26.5V6L22 10.5L17.5 6Z" fill="var(--text)" />
    </svg>
  );
}

/** In ms: "10", or "0.25–40" if links differ. */
function latencyRange({ latency, uneven }: Scenario): string {
  const all = [latency, ...Object.values(uneven)];
  return [...new Set([Math.min(...all), Math.max(...all)])].map((time) => time / 1_000).join('–');
}
