/** The links and the note at the ends of the headline's lines. None acts on the cluster. */
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual } from '../../../base/index.ts';
import { formatAction } from '../../../i18n/index.ts';
import {
  type CommandResult,
  describeAction,
  type Explanation,
  headlineQuestion,
  isDrawnAtOnce,
  type PlaybackStep,
  stepQuestion,
} from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useArrangement, useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { showCallInStore } from '../../core/selection/storeNavigation.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Headline.module.css';

interface WhyButtonProps {
  readonly explanation: Explanation;
  /** The large line describes this step instead. */
  readonly step: PlaybackStep | undefined;
}

/** Opens the inspector on the question about the large line, if that has one. */
export function WhyButton({ explanation, step }: WhyButtonProps) {
  const app = useApp();
  const messages = useMessages().panels;
  const run = useRun();
  const subject = useFrame((frame) => (step ? stepQuestion(step) : headlineQuestion(frame, explanation, run.journal())), deepEqual);
  const { explanations } = useDisclosure();
  const hasInspector = useHasInspector();
  const { panels } = useDrawn();
  if (!explanations || !hasInspector || !panels || subject === undefined) return undefined;
  // During playback, the headline is that of the last published frame.
  const ask = () => app.inspect({ type: 'question', subject, askedAt: run.timedFrame().time });
  return (
    <button type="button" className={styles.link} data-action="why" title={messages.whyTitle} onClick={ask}>
      {messages.why}
    </button>
  );
}

/** The requests that the Store draws. */
const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|lease|watch)/;

export function ShowInStoreButton({ result: { call, request } }: { readonly result: CommandResult }) {
  const app = useApp();
  const { workbench } = useMessages();
  const hasInspector = useHasInspector();
  // On a phone, the Store's tab has no headline. They are together only where the Store takes the place of the stage.
  const isStoreShown = useArrangement((shown) => (shown.isPhone ? shown.inlineView === 'store' : shown.view === 'store'));
  if (!STORE_REQUEST.test(request) || !hasInspector || isStoreShown) return undefined;
  return (
    <button type="button" className={styles.link} data-action="showInStore" onClick={() => showCallInStore(app, call)}>
      {workbench.showInStore}
    </button>
  );
}

/** Shown while the playhead is in the past: starts a new branch there, without an action. */
export function BranchButton() {
  const messages = useMessages().persistence;
  const { branches } = useApp();
  const atLive = useRunState((state) => state.atLive);
  const { timeline } = useDrawn();
  if (atLive || !timeline) return undefined;
  const startBranch = async () => (await branches.getState().loadManager())?.startBranch();
  return (
    <button
      type="button"
      className={styles.link}
      data-action="goOn"
      title={messages.branchHereTitle}
      onClick={() => void startBranch()}
    >
      {messages.branchHere}
    </button>
  );
}

interface Pending {
  readonly count: number;
  readonly text: string;
}

/** Names the actions that wait for Play, and are not drawn until then. Undefined: there are none. */
export function usePendingActions(): Pending | undefined {
  const messages = useMessages();
  const waiting = useRunState((state) => state.waiting.filter((action) => !isDrawnAtOnce(action)), shallow);
  const { chrome } = messages;
  const [first] = waiting;
  if (first === undefined) return undefined;
  const description = describeAction(first);
  const unlabelled = first.type === 'cancel' ? chrome.waitCancel : chrome.waitCall;
  const action = description === undefined ? unlabelled : formatAction(messages, description).pending;
  return { count: waiting.length, text: `${chrome.waiting} ${chrome.waitFor(action, waiting.length - 1)}` };
}

export function PendingActions({ count, text }: Pending) {
  return (
    <span className={styles.pending} data-waiting={count} title={text}>
      {text}
    </span>
  );
}
