/** The layout of a drill until it is revealed: the task, the console and the server logs. No other region is mounted. */

import { Fragment, useLayoutEffect } from 'react';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { ProposedCommand } from '../../components/proposal/ProposedCommand.tsx';
import { Toasts } from '../../components/Toasts.tsx';
import { onNextPrompt } from '../../core/actions/onNextPrompt.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useIsStarting, useRunState } from '../../core/hooks.ts';
import { useEmbedBehaviour } from '../../pages/embed/useEmbedBehaviour.ts';
import { useConsoles } from '../../regions/console/useConsoles.ts';
import { LazyPanel } from '../../regions/panels/LazyPanel.tsx';
import { PlaybackBar } from '../../regions/phone/PhoneBars.tsx';
import { TopBar } from '../../regions/topbar/TopBar.tsx';
import styles from './OperatorLayout.module.css';
import { Area, Console } from './parts/areas.tsx';
import { LessonHeader, LessonNavigation, TaskText } from './parts/texts.tsx';
import areas from './phone/Phone.module.css';

/**
 * It has the areas of the phone's grids, and a grid of its own for them on a desktop.
 *
 * @param isEmbedded an embed has playback controls, but no top bar
 */
export function OperatorLayout({ isEmbedded }: { readonly isEmbedded: boolean }) {
  const { chrome } = useMessages();
  const isPhone = useArrangement((shown) => shown.isPhone);
  const isProjected = useArrangement((shown) => shown.isProjected);
  const isTyping = useArrangement((shown) => shown.isConsoleOpen) && isPhone;
  const isStarting = useIsStarting();
  useConsoleHandover();
  const embedProps = useEmbedBehaviour(isEmbedded);
  return (
    <div
      className={isPhone ? areas.phone : styles.operator}
      data-grid={isTyping ? 'typing' : 'task'}
      data-starting={isStarting}
      data-has-task
      data-region="operator"
    >
      <Area className={areas.top}>{!isEmbedded && !isTyping && !isProjected && <TopBar isCompact={isPhone} />}</Area>
      <main className={areas.contents} {...embedProps}>
        <div className={`${areas.task} ${styles.task}`} data-region="task">
          {isStarting && <h2>{chrome.starting}</h2>}
          {!isTyping && (
            <LessonHeader>
              <LessonNavigation />
            </LessonHeader>
          )}
          <TaskText isBrief={isTyping} />
          {!isTyping && <Tools />}
        </div>
        <Area className={areas.console}>
          <RegionHeading region="console" />
          {!isStarting && <Console form={isPhone ? 'touch' : undefined} />}
        </Area>
        <div className={`${areas.picture} ${styles.log}`} data-picture>
          {!isStarting && <LazyPanel panel="memberLog" />}
        </div>
        <Toasts className={areas.status} />
      </main>
      <Area className={areas.playback}>{(isPhone || isEmbedded) && <PlaybackBar />}</Area>
    </div>
  );
}

/**
 * When the full layout takes over, a user who is typing keeps the prompt, or the rest of the line would act as shortcuts. After
 * Reveal the console collapses, which leaves the height to the cluster diagram.
 */
function useConsoleHandover(): void {
  const { pageState } = useApp();
  const { store } = useConsoles();
  useLayoutEffect(() => {
    return () => {
      const focused = document.activeElement;
      // In an embed, a click does not focus the button.
      if (document.querySelector('[data-challenge]:focus-within, [data-challenge] button:hover')) store.getState().setOpen(false);
      if (!(focused instanceof HTMLInputElement) || focused.value === '' || !focused.closest('[data-region="prompt"]')) return;
      onNextPrompt(pageState, (prompt) => prompt.focus());
    };
  }, [pageState, store]);
}

function Tools() {
  const messages = useMessages();
  const allowed = useRunState(({ annotations }) => annotations.challenge?.allowed);
  const faults = (['stop', 'start'] as const).filter((kind) => allowed?.includes(kind));
  return (
    <p className={styles.tools}>
      {messages.challenge.operatorTools} <ProposedCommand line="curl n1:2379/metrics" />
      {faults.map((kind) => (
        <Fragment key={kind}>
          {' · '}
          <ProposedCommand line={`fault ${kind} 2`} />
        </Fragment>
      ))}
    </p>
  );
}
