/** The toolbar of common actions on the cluster (heal, start, crash, cut, split, put), for touch, keyboard and mouse alike. */

import type { Words } from '../../../i18n/index.ts';
import type { Acts } from '../../core/actions/appActions.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import { PHONE, shallow, useFrame, useMedia, useRunState, useVerbs } from '../../core/hooks.ts';
import { VerbIcon } from '../../components/Icon.tsx';
import type { Verbs } from '../../core/stores/stageTool.ts';
import styles from './Headline.module.css';
import { isWayBack, type Verb, verbsFor } from './actionBarItems.ts';

export function VerbRow() {
  const words = useWords();
  const app = useHouse();
  const brief = useMedia(PHONE);
  const atLive = useRunState((state) => state.atLive);
  const mode = useVerbs((verbs) => verbs.mode);
  const verbs = useFrame(verbsFor, sameItems);
  return (
    <div className={styles.verbs} role="toolbar" aria-label={words.shell.verbs} data-past={!atLive}>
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
            data-way-back={isWayBack(verb) && i === 0}
            data-tone={verb.type === 'put' || isWayBack(verb) ? 'ink' : 'fault'}
            aria-pressed={verb.type === 'cut' || verb.type === 'split' ? isActiveTool : undefined}
            aria-disabled={isDisabled}
            title={isDisabled ? words.shell.nobodyLeads : titleOf(words, verb)}
            onClick={() => {
              if (!isDisabled) press(verb, app.acts, app.verbs.getState());
            }}
          >
            <VerbIcon name={verb.type} />
            {brief ? shortLabelOf(words, verb) : labelOf(words, verb)}
          </button>
        );
      })}
      {atLive ? <PendingActions /> : <BranchButton />}
    </div>
  );
}

/** Shown while the playhead is in the past: starts a new branch there, without an action. */
function BranchButton() {
  const words = useWords().kept;
  const { branches } = useHouse();
  return (
    <button
      type="button"
      className={styles.branchButton}
      data-action="goOn"
      title={words.goOnTitle}
      onClick={() =>
        void branches
          .getState()
          .futures()
          .then((futures) => futures?.goOn())
      }
    >
      {words.goOn}
    </button>
  );
}

/** Names the actions queued while playback is paused. */
function PendingActions() {
  const words = useWords();
  const waiting = useRunState((state) => state.waiting);
  const names = useFrame((frame) => frame.members.map((member) => member.name), shallow);
  const { shell } = words;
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

function press(verb: Verb, acts: Acts, modes: Verbs): void {
  switch (verb.type) {
    case 'heal':
      modes.leave();
      acts.healAll();
      return;
    case 'start':
      modes.leave();
      acts.start(verb.member);
      return;
    case 'stop':
      modes.leave();
      acts.stop(verb.member);
      return;
    case 'put':
      modes.leave();
      acts.putNext();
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
      const plan = modes.offerSplit?.();
      modes.leave();
      if (plan !== undefined) acts.buildWall(plan);
    }
  }
}

function labelOf({ shell }: Words, verb: Verb): string {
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

function shortLabelOf({ shell }: Words, verb: Verb): string {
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

function titleOf({ shell }: Words, verb: Verb): string {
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

function sameItems(a: readonly Verb[], b: readonly Verb[]): boolean {
  return a.length === b.length && a.every((verb, i) => shallow<Verb | undefined>(verb, b[i]));
}
