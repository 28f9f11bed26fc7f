/** The links and the note at the ends of the headline's lines. None acts on the cluster. */
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual } from '../../../base/index.ts';
import { formatAction } from '../../../i18n/index.ts';
import { describeAction, type Explanation, headlineQuestion, isDrawnAtOnce } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { showCallInStore } from '../../core/storeNavigation.ts';
import styles from './Headline.module.css';

/** Opens the inspector on the question about the large line, if that has one. */
export function WhyButton({ explanation }: { readonly explanation: Explanation }) {
  const app = useApp();
  const messages = useMessages().panels;
  const run = useRun();
  const subject = useFrame((frame) => headlineQuestion(frame, explanation, run.journal()), deepEqual);
  if (!useDisclosure().explanations || subject === undefined) return undefined;
  // During playback, the headline is that of the last published frame.
  const ask = () => app.inspect({ type: 'question', subject, askedAt: run.timedFrame().time });
  return (
    <button type="button" className={styles.link} title={messages.whyTitle} onClick={ask}>
      {messages.why}
    </button>
  );
}

export function ShowInStoreButton({ call }: { readonly call: number }) {
  const app = useApp();
  return (
    <button type="button" className={styles.link} data-action="showInStore" onClick={() => showCallInStore(app, call)}>
      {useMessages().workbench.showInStore}
    </button>
  );
}

/** Shown while the playhead is in the past: starts a new branch there, without an action. */
export function BranchButton() {
  const messages = useMessages().persistence;
  const { branches } = useApp();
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
