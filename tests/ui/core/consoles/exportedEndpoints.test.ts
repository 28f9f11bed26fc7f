// @vitest-environment happy-dom
/** The prompt names the member that gets the session's requests, also while ETCDCTL_ENDPOINTS is set. */
import { expect, test } from 'vitest';
import { memberAtLine } from '../../../../src/ui/core/consoles/sessionLines.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';

test('the prompt follows ETCDCTL_ENDPOINTS, until another member is chosen', async () => {
  const app = createInlineApp(false);
  const run = createSceneRun('open');
  replaceRun(app, { run, activity: { type: 'free' } });
  await pass(app, 0.1);
  const consoles = consolesOf(app).getState;
  const tab = () => consoles().tabs[0] ?? expect.unreachable();
  async function expectMember(line: string, member: number): Promise<void> {
    consoles().submit(tab().client, line);
    await pass(app, 0.1);
    consoles().submit(tab().client, 'get a');
    await pass(app, 0.3);
    expect([tab().member, run.frame().calls.at(-1)?.member], line).toEqual([member, member]);
  }
  await expectMember('export ETCDCTL_ENDPOINTS=n3:2379', 3);
  expect(memberAtLine(tab(), tab().session.lines[0]?.number ?? 0)).toBe(1);
  await expectMember('export ETCDCTL_ENDPOINTS=http://n4:2379,n5:2379\nget b', 4);
  consoles().setMember(tab().client, 2);
  await expectMember('ETCDCTL_ENDPOINTS=n5:2379 etcdctl get b', 2);
  await expectMember('export ETCDCTL_ENDPOINTS=localhost:2379,n5:2379', 2);
  await expectMember('unset ETCDCTL_ENDPOINTS', 2);
});
