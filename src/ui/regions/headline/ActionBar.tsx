/** The toolbar of common actions on the cluster (heal, start, crash, cut, split, put), for touch, keyboard and mouse alike. */

import type { Messages } from '../../../i18n/index.ts';
import { ActionBarIcon } from '../../components/Icon.tsx';
import type { AppActions } from '../../core/actions/appActions.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, shallow, useFrame, useMedia, useRunState, useStageTool } from '../../core/hooks.ts';
import type { StageToolState } from '../../core/stores/stageTool.ts';
import { type ActionBarItem, actionBarItems, undoesFault } from './actionBarItems.ts';
import styles from './Headline.module.css';

export function ActionBar() {
  const messages = useMessages();
  const app = useApp();
  const brief = useMedia(PHONE);
  const atLive = useRunState((state) => state.atLive);
  const mode = useStageTool((verbs) => verbs.mode);
  const verbs = useFrame(actionBarItems, sameItems);
  return (
    <div className={styles.verbs} role="toolbar" aria-label={messages.shell.verbs} data-past={!atLive}>
      {verbs.map((verb, i) => {
        const isDisabled = verb.type === 'stop' && verb.member === 0;
        const isActiveTool = verb.type === mode;
        return (
          <button
            key={verb.type}
            type="button"
            className={styles.verb}
            data-verb={verb.type}
            data-member={verb.type === 'stop' || verb.type === 'start' ? verb.member : undefined}
            data-way-back={undoesFault(verb) && i === 0}
            data-tone={verb.type === 'put' || undoesFault(verb) ? 'ink' : 'fault'}
            aria-pressed={verb.type === 'cut' || verb.type === 'split' ? isActiveTool : undefined}
            aria-disabled={isDisabled}
            title={isDisabled ? messages.shell.nobodyLeads : titleOf(messages, verb)}
            onClick={() => {
              if (!isDisabled) press(verb, app.actions, app.stageTool.getState());
            }}
          >
            <ActionBarIcon name={verb.type} />
            {brief ? shortLabelOf(messages, verb) : labelOf(messages, verb)}
          </button>
        );
      })}
      {atLive ? <PendingActions /> : <BranchButton />}
    </div>
  );
}

/** Shown while the playhead is in the past: starts a new branch there, without an action. */
function BranchButton() {
  const messages = useMessages().kept;
  const { branches } = useApp();
  return (
    <button
      type="button"
      className={styles.branchButton}
      data-action="goOn"
      title={messages.goOnTitle}
      onClick={() =>
        void branches
          .getState()
          .loadManager()
          .then((futures) => futures?.startBranch())
      }
    >
      {messages.goOn}
    </button>
  );
}

/** Names the actions queued while playback is paused. */
function PendingActions() {
  const messages = useMessages();
  const waiting = useRunState((state) => state.waiting);
  const names = useFrame((frame) => frame.members.map((member) => member.name), shallow);
  const { shell } = messages;
  const [first] = waiting;
  if (first === undefined) return undefined;
  const name = (member: number) => names[member - 1] ?? `n${member}`;
  const describe = () => {
    switch (first.type) {
      case 'crash':
        return shell.waitStop(name(first.member));
      case 'restart':
        return shell.waitStart(name(first.member));
      case 'pause':
        return shell.waitPause(name(first.member));
      case 'resume':
        return shell.waitResume(name(first.member));
      case 'electionTimeout':
        return shell.waitTimeout(first.members.map(name));
      case 'cut':
        return first.wall === undefined ? shell.waitCut : shell.waitSplit;
      case 'heal':
        return shell.waitHeal;
      case 'slow':
        return shell.eventSlow;
      case 'call':
        return first.text === '' ? shell.waitCall : first.text;
      case 'cancel':
        return shell.waitCancel;
    }
  };
  const text = shell.waitFor(describe(), waiting.length - 1);
  return (
    <span className={styles.waiting} data-waiting={waiting.length} role="status" title={`${shell.waiting} ${text}`}>
      <span>{shell.waiting}</span> <span>{text}</span>
    </span>
  );
}

function press(verb: ActionBarItem, actions: AppActions, modes: StageToolState): void {
  switch (verb.type) {
    case 'heal':
      modes.leave();
      actions.healAll();
      return;
    case 'start':
      modes.leave();
      actions.start(verb.member);
      return;
    case 'stop':
      modes.leave();
      actions.stop(verb.member);
      return;
    case 'put':
      modes.leave();
      actions.putNext();
      return;
    case 'cut':
      if (modes.mode === 'cut') modes.leave();
      else modes.enter('cut');
      return;
    case 'split': {
      if (modes.mode !== 'split') {
        modes.enter('split');
        return;
      }
      // A second press builds the wall that the stage suggests.
      const plan = modes.suggestWall?.();
      modes.leave();
      if (plan !== undefined) actions.buildWall(plan);
    }
  }
}

function labelOf({ shell }: Messages, verb: ActionBarItem): string {
  switch (verb.type) {
    case 'heal':
      return shell.heal[verb.what];
    case 'start':
      return shell.start(verb.name);
    case 'stop':
      return verb.named ? shell.stopNamed(verb.name) : shell.stopLeader;
    case 'cut':
      return shell.cutLink;
    case 'split':
      return shell.splitVerb;
    case 'put':
      return shell.putKey;
  }
}

function shortLabelOf({ shell }: Messages, verb: ActionBarItem): string {
  switch (verb.type) {
    case 'heal':
      return shell.healShort;
    case 'start':
      return shell.start(verb.name);
    case 'stop':
      return verb.member === 0 ? shell.stopShort : shell.stop(verb.name);
    case 'cut':
      return shell.cutShort;
    case 'split':
      return shell.splitVerb;
    case 'put':
      return shell.putShort;
  }
}

function titleOf({ shell }: Messages, verb: ActionBarItem): string {
  switch (verb.type) {
    case 'heal':
      return shell.healTitle;
    case 'start':
      return shell.startTitle;
    case 'stop':
      return shell.stopTitle;
    case 'cut':
      return shell.cutTitle;
    case 'split':
      return shell.splitTitle;
    case 'put':
      return shell.putTitle;
  }
}

function sameItems(a: readonly ActionBarItem[], b: readonly ActionBarItem[]): boolean {
  return a.length === b.length && a.every((verb, i) => shallow<ActionBarItem | undefined>(verb, b[i]));
}
