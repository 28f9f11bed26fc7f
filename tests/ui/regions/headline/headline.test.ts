/**
 * The headline's facts for scripted runs: each scene at its key moment, and the steps of a put and of an election. Then its texts:
 * every frame of every scene gets a complete sentence and explanation in both languages.
 */

import { describe, expect, it } from 'vitest';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { explain, type Frame, type Rationale } from '../../../../src/view/index.ts';
import { headlineText } from '../../../view/headlineText.ts';
import { createSceneRun, type Scene } from '../../inlineRun.ts';

const SCENES: readonly Scene[] = ['booting', 'open', 'election', 'partition', 'stopped', 'noquorum', 'single', 'healed', 'past'];

import { memberOf, quietFrame, withChangeList } from '../../../view/buildFrame.ts';

describe('explain', () => {
  it('names the leader and what a put still needs', () => {
    const { leaderStatus, activity, why } = explain(createSceneRun('open').frame());
    expect(leaderStatus).toEqual({ type: 'leads', leader: 'n1', term: 2 });
    expect(activity).toMatchObject({ type: 'command', phase: 'replicating', command: 'put', completes: 'yes' });
    expect(why).toEqual({ type: 'counting', leader: 'n1', have: 1, voters: 5, needed: 3 });
  });

  it('follows a put from the prompt to its response', { tags: 'long' }, async () => {
    const run = createSceneRun('open');
    await run.advanceTo(3_060_000);
    const notes: string[] = [];
    for (let time = 3.0002; time < 3.06; time += 0.0002) {
      run.seek(Math.round(time * 1_000_000));
      const { activity } = explain(run.frame());
      const type = activity?.type === 'command' ? activity.phase : 'idle';
      if (notes.at(-1) !== type) notes.push(type);
    }
    expect(notes).toEqual(['asked', 'replicating', 'answered', 'idle']);
  });

  it('names the candidate and the votes in flight', () => {
    const { leaderStatus, activity, why } = explain(createSceneRun('election').frame());
    expect(leaderStatus).toEqual({ type: 'noLeader', stopped: 'n1', isPaused: false });
    expect(activity).toBeUndefined();
    expect(why).toEqual({
      type: 'votes',
      candidate: 'n4',
      have: 1,
      voters: 5,
      needed: 3,
      votesInFlight: ['n2', 'n3', 'n5'],
      unaware: [],
    });
  });

  it('goes from election timers through PreVote to the vote', { tags: 'long' }, async () => {
    const run = createSceneRun('election');
    await run.advanceTo(3_400_000);
    const notes: string[] = [];
    for (let time = 2.06; time < 3.4; time += 0.001) {
      run.seek(Math.round(time * 1_000_000));
      const { type } = explain(run.frame()).why;
      if (notes.at(-1) !== type) notes.push(type);
    }
    expect(notes).toEqual(['firstTimer', 'preVote', 'votes', 'firstEntry', 'wonVotes']);
  });

  it('distinguishes two leaders, and reports how long the stale one has had no contact', () => {
    const { leaderStatus, activity, why } = explain({ ...createSceneRun('partition').frame(), calls: [] });
    expect(leaderStatus).toMatchObject({ type: 'twoLeaders', leaders: 2, current: 'n4', canCommit: true });
    expect(activity).toBeUndefined();
    expect(why).toMatchObject({ type: 'stepsDown', old: 'n1', sinceQuorumContact: 1_300_000, isImminent: true, current: 'n4' });
  });

  it('reports that a healed link ends the older term', () => {
    const run = createSceneRun('healed');
    run.seek(3_551_000);
    expect(explain(run.frame()).why).toMatchObject({ type: 'learnsNewTerm', old: 'n1', from: 'n4', term: 3 });
  });

  it('reports a leader without a quorum before another is elected', () => {
    const run = createSceneRun('partition');
    run.seek(2_250_000);
    const { leaderStatus, why } = explain(run.frame());
    expect(leaderStatus).toMatchObject({ type: 'cutOffLeader', leader: 'n1', term: 2 });
    expect(why).toMatchObject({ type: 'hearsNoQuorum', leader: 'n1', have: 2, needed: 3 });
  });

  it('reports the entries that are overwritten after a heal', { tags: 'long' }, () => {
    const run = createSceneRun('healed');
    const reasons: Rationale[] = [];
    for (let time = 3_550_000; time < 3_800_000; time += 500) {
      run.seek(time);
      const { why } = explain(run.frame());
      if (why.type === 'gaveUp') reasons.push(why);
    }
    expect(reasons).toContainEqual({ type: 'gaveUp', term: 3, index: 14 });
  });

  it('says that no quorum is left', () => {
    const { leaderStatus, why } = explain(createSceneRun('noquorum').frame());
    expect(leaderStatus).toMatchObject({ type: 'noElection' });
    expect(why).toMatchObject({ type: 'noElection', obstacle: { type: 'tooFew', have: 2, voters: 5, needed: 3 } });
  });

  it('counts how many more members may fail', () => {
    const run = createSceneRun('stopped');
    run.seek(2_800_000);
    const { activity, why } = explain(run.frame());
    expect(activity).toEqual({ type: 'stopped', members: ['n5'] });
    expect(why).toMatchObject({ type: 'faultTolerance', running: 4, members: 5, needed: 3, tolerated: 1 });
  });

  it('reports a member that threw', () => {
    const frame = quietFrame(5, 1);
    const members = frame.members.with(4, memberOf(5, '1 1 1', 0, { health: 'threw', ending: 'threw', since: 1 }));
    const listed = withChangeList({ ...frame, members });
    const changeList = listed.changeList.filter(({ type }) => type !== 'elected');
    expect(explain({ ...listed, changeList }).activity).toEqual({ type: 'threw', members: ['n5'] });
  });

  it('reports no leader before the first election', () => {
    const run = createSceneRun('booting');
    expect(explain(run.frame())).toMatchObject({
      leaderStatus: { type: 'noLeaderYet' },
      why: { member: 'n1' },
    });
  });
});

describe('headline texts', () => {
  it('are complete in both languages at every moment of every scene', { tags: 'long' }, async () => {
    const chinese = await loadMessages('zh');
    const texts = new Set<string>();
    for (const scene of SCENES) {
      const run = createSceneRun(scene);
      let explained: Frame | undefined;
      for (let time = 0; time <= run.live(); time += 2_003) {
        run.seek(time);
        // As on the page, the headline is derived once for each discrete state.
        if (run.discreteFrame() === explained) continue;
        explained = run.discreteFrame();
        const explanation = explain(explained);
        for (const messages of [ENGLISH, chinese]) texts.add(headlineText(explanation, messages));
      }
    }
    expect([...texts].filter((text) => text.length <= 12 || /undefined|NaN|\[object|\s{2}| ,|\.\./.test(text))).toEqual([]);
    expect(texts.size).toBeGreaterThan(50);
  });
});
