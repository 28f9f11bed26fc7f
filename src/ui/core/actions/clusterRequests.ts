/**
 * Actions that send etcd requests (put, membership changes, leadership transfer). Where etcdctl has a command for one, it runs in
 * the console, against a member that can answer. Unlike a typed command, a membership change waits until etcd accepts it.
 */

import { formatHex, type Id64, memberName } from '../../../base/index.ts';
import type { CallOutcome, UnaryRequest } from '../../../console/index.ts';
import { betterEndpoint, freeSlot, type RequestRequirement, reconfigAllowedAt } from '../../../view/index.ts';
import { type Action, PAGE_CLIENT, type Run } from '../../../workers/index.ts';
import { type ActionLabel, textOfLabel } from '../format/actionLabels.ts';
import { formatClock } from '../format/formatTime.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { frameAfterPending } from '../run/frameAfterPending.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { LocalizedText } from '../stores/toasts.ts';
import { nextPutLine } from './nextPutValue.ts';
import { onNextPrompt } from './onNextPrompt.ts';

export interface ClusterRequests {
  /** Puts the followed key with the next value of a short cycle, in the active console session. */
  putNext(): void;
  /** Runs a command in the active session, adding `--endpoints` if the session's member cannot answer. */
  runCommand(line: string): void;
  /**
   * Sends a request without the console, to a member that can answer.
   * @param onSent gets the run and the call's number in it
   */
  send(
    client: number,
    request: UnaryRequest,
    onSent: (run: Run, call: number) => void,
    onReply: (outcome: CallOutcome) => void,
  ): void;
  /** `etcdctl member add` for this slot, by default the next free one. The member's process starts once the change is applied. */
  addMember(isLearner: boolean, slot?: number): void;
  /** `etcdctl member promote` */
  promote(member: number): void;
  /** `etcdctl member remove` */
  remove(member: number): void;
  /** Replaces this voter with a member in the next free slot, by joint consensus. */
  replace(member: number): void;
  /** `etcdctl move-leader` to this member. */
  transferLeadership(member: number): void;
}

interface RequestDependencies {
  readonly run: () => Run;
  readonly pageState: PageStateStore;
  readonly scheduler: Scheduler;
  readonly showError: (text: LocalizedText) => void;
  /** Records a request that cannot be undone because it is in the Raft log. */
  readonly recordIrreversible: (label: ActionLabel) => void;
  /** Shows a toast. @param before the actions pending earlier */
  readonly announce: (before: readonly Action[], text: LocalizedText, undo: undefined) => void;
}

/** µs */
const LOOK_UP_TIMEOUT = 5_000_000;

export function createClusterRequests({
  run,
  pageState,
  scheduler,
  showError,
  recordIrreversible,
  announce,
}: RequestDependencies): ClusterRequests {
  /** The console loads after the first paint, or on demand in an embed without one. Earlier commands are queued here. */
  let queued: (() => void)[] | undefined = [];
  onNextPrompt(pageState, () => {
    const lines = queued ?? [];
    queued = undefined;
    for (const line of lines) line();
  });

  /** Runs a command against a member that can answer it. @param onFailed see `PromptHandle.submit` */
  function submitToConsole(line: string, need: RequestRequirement, onFailed?: (message: string) => void): void {
    const { prompt } = pageState.getState();
    if (prompt === undefined) {
      queued?.push(() => submitToConsole(line, need, onFailed));
      pageState.setState({ needsPrompt: true });
      return;
    }
    const other = betterEndpoint(frameAfterPending(run()), prompt.activateIdle(), need);
    prompt.submit(other === undefined ? line : `--endpoints=${other.name}:2379 ${line}`, onFailed);
    scheduler.wake();
  }

  /** Shows etcd's error, and the time from which the request would be accepted. */
  function showRefusal(reason: string, need: RequestRequirement): void {
    const until = reconfigAllowedAt(run().frame(), need);
    showError((messages) =>
      until === undefined ? messages.chrome.refused(reason) : messages.chrome.refusedUntil(reason, formatClock(until)),
    );
  }

  /** The run whose clock is advancing for a membership change. */
  let advancing: Run | undefined;

  /** etcd refuses a membership change until a quorum has been connected for five seconds, so the clock first advances that far. */
  function whenAccepted(need: RequestRequirement, change: () => void): void {
    const currentRun = run();
    // A second press would repeat the change.
    if (advancing === currentRun) return;
    const { playing } = currentRun.state();
    const allowedAt = () => reconfigAllowedAt(frameAfterPending(currentRun), need);
    const hasStarted = currentRun.live() > 0;
    async function advanceAndChange(): Promise<void> {
      advancing = currentRun;
      // The time is known only once the members have started, in the run's first instant.
      if (!hasStarted) await currentRun.advanceTo(1);
      await currentRun.advanceTo((allowedAt() ?? 0) + 1);
      if (advancing === currentRun) advancing = undefined;
      if (run() !== currentRun) return;
      if (playing) currentRun.play();
      change();
    }
    // A change that a challenge forbids must cost no time.
    const isAllowed = pageState.getState().challengeActions?.allowed.includes('member') ?? true;
    if (!isAllowed || (hasStarted && allowedAt() === undefined)) change();
    else void advanceAndChange();
  }

  /** Returns a function that tells whether the run's guard has refused an action since. The guard has then shown its own toast. */
  function watchGuard(): () => boolean {
    const currentRun = run();
    const before = currentRun.refusalCount();
    return () => currentRun.refusalCount() > before;
  }

  /** Runs a command in the active session and shows a toast, which etcd's error replaces if the command fails. */
  function submit(line: string, need: RequestRequirement, label: ActionLabel): void {
    const before = run().state().waiting;
    const isForbidden = watchGuard();
    submitToConsole(line, need, (message) => isForbidden() || showRefusal(message.replace(/^Error: /, ''), need));
    if (isForbidden()) return;
    recordIrreversible(label);
    announce(before, textOfLabel(label), undefined);
  }

  /** The endpoint to try first, regardless of the console's endpoint. */
  function bestEndpointsFor(need: RequestRequirement): readonly string[] {
    const best = betterEndpoint(frameAfterPending(run()), 0, need);
    return best === undefined ? [] : [`${best.name}:2379`];
  }

  /** etcdctl identifies members by their hexadecimal id. */
  function withId(member: number, onFound: (id: string) => void): void {
    withMember(member, (id) => onFound(formatHex(id)));
  }

  /** Looks up a member's id with a MemberList request. */
  function withMember(member: number, onFound: (id: Id64, endpoints: readonly string[]) => void): void {
    const currentRun = run();
    const up = currentRun.frame().members.filter((each) => each.health === 'up' && (each.isVoter || each.isLearner));
    const endpoints = [...bestEndpointsFor({ type: 'any' }), ...up.map((each) => `${each.name}:2379`)];
    currentRun
      .target(PAGE_CLIENT, 'user')
      .request(
        { endpoints, request: { type: 'memberList', linearizable: true }, timeout: LOOK_UP_TIMEOUT, token: undefined },
        (outcome) => {
          if (run() !== currentRun) return;
          const members = outcome.ok && outcome.response.type === 'memberList' ? outcome.response.members : [];
          const found = members.find(({ peerUrls }) => peerUrls.includes(`http://${memberName(member)}:2380`));
          if (found === undefined) showError((messages) => messages.chrome.noResponse);
          else onFound(found.id, endpoints);
        },
      );
    scheduler.wake();
  }

  /** etcdctl has no command for this request. */
  function sendReplacement(member: number, slot: number): void {
    withMember(member, (id, others) => {
      const need: RequestRequirement = { type: 'replace', member };
      const endpoints = [...bestEndpointsFor(need), ...others];
      const before = run().state().waiting;
      const isForbidden = watchGuard();
      const request = { type: 'memberReplace' as const, id, peerUrls: [`http://${memberName(slot)}:2380`] };
      run()
        .target(PAGE_CLIENT, 'user')
        .request({ endpoints, request, timeout: LOOK_UP_TIMEOUT, token: undefined }, async (outcome) => {
          if (outcome.ok || isForbidden()) return;
          // etcd's error texts are in the console's chunk, which is not part of the first view.
          const reason = await import('../../../console/index.ts').then(
            ({ describeApiError }) => describeApiError(outcome.error).text,
            () => outcome.error.code, // the chunk failed to load
          );
          showRefusal(reason, need);
        });
      if (isForbidden()) return;
      const label: ActionLabel = ['replaced', member, slot];
      recordIrreversible(label);
      announce(before, textOfLabel(label), undefined);
    });
  }

  return {
    putNext() {
      const line = nextPutLine(run(), pageState.getState().followedKey);
      const isForbidden = watchGuard();
      submitToConsole(line, { type: 'any' });
      if (!isForbidden()) recordIrreversible(['line', line]);
    },
    runCommand: (line) => submitToConsole(line, { type: 'any' }),
    send(client, request, onSent, onReply) {
      const endpoints = [...bestEndpointsFor({ type: 'any' }), `${memberName(1)}:2379`];
      const { id } = run()
        .target(client, 'user')
        .request({ endpoints, request, timeout: LOOK_UP_TIMEOUT, token: undefined }, onReply);
      if (id !== undefined) onSent(run(), id);
      scheduler.wake();
    },
    addMember(isLearner, slot = freeSlot(run().frame())) {
      if (slot === undefined) {
        showError((messages) => messages.stage.reason.full);
        return;
      }
      const to = memberName(slot);
      const line = `member add ${to} --peer-urls=http://${to}:2380${isLearner ? ' --learner' : ''}`;
      whenAccepted({ type: 'add' }, () => submit(line, { type: 'add' }, [isLearner ? 'addedLearner' : 'addedMember', slot]));
    },
    promote(member) {
      withId(member, (id) => submit(`member promote ${id}`, { type: 'any' }, ['promoted', member]));
    },
    remove(member) {
      const need: RequestRequirement = { type: 'remove', member };
      whenAccepted(need, () => withId(member, (id) => submit(`member remove ${id}`, need, ['removed', member])));
    },
    replace(member) {
      const slot = freeSlot(run().frame());
      if (slot === undefined) {
        showError((messages) => messages.stage.reason.full);
        return;
      }
      whenAccepted({ type: 'replace', member }, () => sendReplacement(member, slot));
    },
    transferLeadership(member) {
      // etcdctl looks for the leader among its endpoints, and fails if none of them is the leader.
      withId(member, (id) => submit(`move-leader ${id}`, { type: 'lead' }, ['movedLeader', member]));
    },
  };
}
