/**
 * The headline's facts for scripted runs: each scene at its key moment, and the steps of a put and of an election. Then its texts:
 * every frame of every scene gets a complete sentence and explanation in both languages.
 */
import { describe, expect, it } from 'vitest';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { explain } from '../../../../src/view/index.ts';
import { createFakeRun, type Scene } from '../../../scenes/fakeRun.ts';

const SCENES: readonly Scene[] = ['open', 'election', 'partition', 'stopped', 'noquorum', 'single', 'threw', 'healed', 'past'];

describe('explain', () => {
  it('names the leader and what a put still needs', () => {
    const { said, note, why } = explain(createFakeRun('open', 1).frame());
    expect(said).toEqual({ type: 'leads', leader: 'n1', term: 2 });
    expect(note).toEqual({ type: 'copied', work: 'put' });
    expect(why).toEqual({ type: 'counting', leader: 'n1', counted: 1, needed: 3, spare: 2 });
  });

  it('follows a put from the prompt to its response', () => {
    const run = createFakeRun('open', 1);
    const notes: string[] = [];
    for (let time = 12.2; time < 12.26; time += 0.0002) {
      void run.advanceTo(Math.round(time * 1_000_000));
      run.seek(Math.round(time * 1_000_000));
      const type = explain(run.frame()).note?.type ?? 'calm';
      if (notes.at(-1) !== type) notes.push(type);
    }
    expect(notes).toEqual(['asked', 'copied', 'answered', 'calm']);
  });

  it('names the candidate and the votes in flight', () => {
    const { said, note, why } = explain(createFakeRun('election', 1).frame());
    expect(said).toEqual({ type: 'nobody', stopped: 'n1', isPaused: false });
    expect(note).toEqual({ type: 'campaigns', candidate: 'n4', term: 3 });
    expect(why).toEqual({ type: 'votes', candidate: 'n4', granted: 2, needed: 3, coming: ['n2', 'n3'], unaware: [] });
  });

  it('goes from election timers through PreVote to the vote', { tags: 'long' }, () => {
    const run = createFakeRun('election', 1);
    const notes: string[] = [];
    for (let time = 10.6; time < 11.9; time += 0.001) {
      void run.advanceTo(Math.round(time * 1_000_000));
      run.seek(Math.round(time * 1_000_000));
      const type = explain(run.frame()).note?.type ?? 'calm';
      if (notes.at(-1) !== type) notes.push(type);
    }
    expect(notes).toEqual(['timersRun', 'rehearses', 'campaigns', 'firstEntry', 'stopped']);
  });

  it('distinguishes two leaders, and reports how long the stale one has had no contact', () => {
    const { said, note, why } = explain(createFakeRun('partition', 1).frame());
    expect(said).toEqual({ type: 'twoLeaders', leaders: 2, current: 'n4', able: true });
    expect(note).toBeUndefined();
    expect(why).toEqual({ type: 'resigns', old: 'n1', silence: 1_400_000, soon: true, current: 'n4' });
  });

  it('reports that a healed link ends the older term', () => {
    const run = createFakeRun('healed', 1);
    run.seek(12_301_000);
    expect(explain(run.frame()).why).toEqual({ type: 'learns', old: 'n1', from: 'n4', term: 3 });
  });

  it('reports a leader without a quorum before another is elected', () => {
    const run = createFakeRun('partition', 1);
    run.seek(10_900_000);
    const { said, note, why } = explain(run.frame());
    expect(said).toEqual({ type: 'cutOffLeader', leader: 'n1', term: 2 });
    expect(note).toEqual({ type: 'waits', work: 'put' });
    expect(why).toMatchObject({ type: 'silent', leader: 'n1', reached: 2, needed: 3 });
  });

  it('reports the entries that are overwritten after a heal', () => {
    const run = createFakeRun('healed', 1);
    const seen = new Set<string>();
    for (let time = 12_300_000; time < 12_420_000; time += 500) {
      run.seek(time);
      const { note } = explain(run.frame());
      if (note?.type === 'replaces') seen.add(`${note.index} on ${note.members.join()}`);
    }
    expect([...seen]).toContain('6 on n1,n2');
  });

  it('says that no quorum is left', () => {
    const { said, why } = explain(createFakeRun('noquorum', 1).frame());
    expect(said).toEqual({ type: 'noQuorum' });
    expect(why).toEqual({ type: 'tooFew', reached: 2, members: 5, needed: 3 });
  });

  it('counts how many more members may fail', () => {
    const run = createFakeRun('stopped', 1);
    run.seek(11_000_000);
    const { note, why } = explain(run.frame());
    expect(note).toEqual({ type: 'stopped', members: ['n5'] });
    expect(why).toMatchObject({ type: 'spare', running: 4, members: 5, needed: 3, spare: 1 });
  });

  it('reports a member that threw', () => {
    expect(explain(createFakeRun('threw', 1).frame()).note).toEqual({ type: 'threw', members: ['n2'] });
  });

  it('reports no leader before the first election', () => {
    const run = createFakeRun('open', 1);
    run.seek(500_000);
    expect(explain(run.frame())).toMatchObject({ said: { type: 'nobodyYet' }, note: { type: 'timersRun' }, why: { member: 'n3' } });
  });
});

describe('headline texts', () => {
  it('count no members when none is running', async () => {
    const why = { type: 'tooFew', reached: 0, members: 3, needed: 2 } as const;
    expect(ENGLISH.headline.why(why)).toContain('Two of three must agree, but none of them runs.');
    expect((await loadMessages('zh')).headline.why(why)).toContain('三个成员中需要两个同意，但它们都没有运行。');
  });

  it('are complete in both languages at every moment of every scene', { tags: 'long' }, async () => {
    const chinese = await loadMessages('zh');
    let sentences = 0;
    for (const scene of SCENES) {
      const run = createFakeRun(scene, 1);
      for (let time = 0; time <= run.live(); time += 7_001) {
        run.seek(time);
        const explanation = explain(run.frame());
        for (const messages of [ENGLISH, chinese]) {
          const text = `${messages.headline.statement(explanation)} ${messages.headline.why(explanation.why)}`;
          expect(text).not.toMatch(/undefined|NaN|\[object|\s{2}| ,|\.\./);
          expect(text.length).toBeGreaterThan(12);
          sentences++;
        }
      }
    }
    expect(sentences).toBeGreaterThan(10_000);
  });
});
