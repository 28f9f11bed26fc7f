// @vitest-environment happy-dom
/**
 * What leaves the page: the Share dialog's account of its link and file, and no hidden password on any way out.
 *
 * @module-tag long
 */
import type { ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { judgeSubmission, readDocuments } from '../../../src/assignments/index.ts';
import { assert } from '../../../src/base/index.ts';
import { writeRunAsLesson } from '../../../src/compiler/index.ts';
import { ENGLISH } from '../../../src/i18n/index.ts';
import type { Challenge } from '../../../src/lessons/index.ts';
import { decodeRunLink, readRunFile, writeRunFile } from '../../../src/runs/index.ts';
import { SECOND } from '../../../src/sim/index.ts';
import { downloadRun } from '../../../src/ui/app/files/downloadRun.ts';
import { AppProvider, type AppServices } from '../../../src/ui/core/appContext.tsx';
import { formatClock } from '../../../src/ui/core/format/formatTime.ts';
import { ShareDialog } from '../../../src/ui/features/share/ShareDialog.tsx';
import { createAssignmentSession } from '../../../src/ui/learn/assignments/assignmentSession.ts';
import { SubmissionExport } from '../../../src/ui/learn/assignments/SubmissionExport.tsx';
import { startAtPlayhead } from '../../../src/ui/learn/challenge/editor/goalStart.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { exportWholeRun } from '../../../src/ui/persistence/importExport/exportRun.ts';
import { play } from '../../runs/play.ts';
import { WAIT_TIMEOUT_MS } from '../../scale.ts';
import { consolesOf, createInlineApp, pass, printed } from '../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../testRoot.ts';

const texts = ENGLISH.share;
const HIDDEN = /hunter\d/;
/** Every hidden prompt. The last login is refused. */
const SESSION = [
  ['user add root', 'hunter1', 'hunter1'],
  ['user add bob --interactive=false', 'hunter2'],
  ['user passwd bob', 'hunter3', 'hunter3'],
  ['user add carol:shown'],
  ['user grant-role root root'],
  ['auth enable'],
  ['put pet cat --user root', 'hunter1'],
  ['make-mirror --user carol:shown --dest-user bob n1:2379', 'hunter4'],
  ['get pet --user root', 'hunter5'],
].flat();

const runOf = (app: AppServices) => app.runs.getState().run;
const wholeRunOf = (app: AppServices) => exportWholeRun(runOf(app), app.sessions(runOf(app)), ENGLISH);

async function type(app: AppServices, lines: readonly string[]): Promise<AppServices> {
  for (const line of lines) {
    const { shell, active } = consolesOf(app).getState();
    await shell(active)?.enter(line);
    await pass(app, 0.3);
  }
  return app;
}

async function render(app: AppServices, content: ReactNode): Promise<string> {
  vi.stubGlobal('fetch', async () => new Response(''));
  const page = document.body.appendChild(document.createElement('div'));
  createTestRoot(page, { usesAct: false }).render(<AppProvider app={app}>{content}</AppProvider>);
  const field = () => document.querySelector<HTMLInputElement>('input[readonly]') ?? expect.unreachable();
  return (await vi.waitFor(field, WAIT_TIMEOUT_MS)).value;
}

async function downloaded(start: () => unknown): Promise<string> {
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
  const blob = new Promise<Blob | MediaSource>((resolve) =>
    vi.spyOn(URL, 'createObjectURL').mockImplementation((data) => {
      resolve(data);
      return 'blob:file';
    }),
  );
  await start();
  return ((await blob) as Blob).text(); // the page downloads only blobs
}

const press = (label: string) => [...document.querySelectorAll('button')].find(({ textContent }) => textContent === label)?.click();

async function share(app: AppServices) {
  const link = await render(app, <ShareDialog />);
  const linked = decodeRunLink(link.replace(/.*#run=/, ''));
  const saved = readRunFile(await downloaded(() => press(texts.save)));
  assert(linked.ok && saved.ok, 'the link and the file open');
  return { linked: linked.value.run, saved: saved.value.run, text: document.body.textContent };
}

test('the link and the file have stand-ins, which the dialog names, and play to the same results', async () => {
  const app = await type(createInlineApp(false), SESSION);
  const original = wholeRunOf(app);
  expect(new Set(writeRunFile(original).match(/hunter\d/g)).size).toBe(5);
  expect(printed(app)).toContain('authentication failed');
  const { linked, saved, text } = await share(app);
  for (const run of [linked, saved]) {
    expect(writeRunFile(run)).not.toMatch(HIDDEN);
    expect(writeRunFile(run)).toContain('"password": "shown"');
    expect(play(run, run.end).result).toBe(play(original, original.end).result);
  }
  expect(saved.digests).toEqual([{ at: saved.end, digest: play(saved, saved.end).result }]);
  expect(text).toContain(`${texts.standIns} root:stand-in-1, bob:stand-in-2, bob:stand-in-3, bob:stand-in-5, root:stand-in-6`);
  expect(text).not.toContain(texts.queueNotShared);
});

test('the dialog says where the link and the file end, and that neither has queued commands', async () => {
  const app = await type(createInlineApp(false), ['put a 1', 'sleep 100', 'put queued 1']);
  runOf(app).seek(2 * SECOND);
  const { linked, saved, text } = await share(app);
  expect(linked.journal.length).toBeLessThan(saved.journal.length);
  expect(text).toContain(texts.introAtPlayhead(formatClock(linked.end)));
  expect(text).toContain(texts.fileContent(formatClock(saved.end)));
  expect(text).toContain(texts.queueNotShared);
});

test('the download after a failure, a lesson and a challenge have no hidden password', async () => {
  const app = await type(createInlineApp(false), ['user add root', 'hunter1', 'hunter1', 'user add carol:shown']);
  const file = await downloaded(() => downloadRun(app, ENGLISH));
  const lesson = await writeRunAsLesson(wholeRunOf(app), 'abc', 'en');
  const challenge = JSON.stringify(startAtPlayhead(runOf(app), app.sessions(runOf(app)), ENGLISH).run);
  for (const text of [file, lesson.text, challenge]) {
    expect(text).not.toMatch(HIDDEN);
    expect(text).toContain('stand-in-1');
    expect(text).toContain('shown');
  }
});

test('a submission keeps only the passwords of the challenge’s start, and passes', async () => {
  const app = await type(createInlineApp(false), ['user add root:known', 'user grant-role root root', 'auth enable']);
  const { run } = startAtPlayhead(runOf(app), app.sessions(runOf(app)), ENGLISH);
  const text = { en: 'Write', zh: 'Write' };
  const goal = 'kv(n1, pet) == cat';
  const challenge: Challenge = { run, text, goal, allowed: ['write', 'auth'], limit: 60 * SECOND, hints: [], missed: [] };
  const assignment = { title: 'Auth', items: [{ type: 'challenge', title: text, challenge }] } as const;
  const session = createAssignmentSession(app, lessonPlayerOf(app), assignment);
  session.setName('Ann');
  await session.openItem(0);
  await pass(app, 0.1);
  await type(app, ['user passwd root --user root', 'hunter1', 'hunter1', 'known', 'put pet cat --user root', 'hunter1']);
  session.close();
  await render(app, <SubmissionExport session={session} instruction="" />);
  const file = await downloaded(() => press(ENGLISH.assignments.saveFile));
  const [read] = readDocuments(file);
  assert(read?.ok === true && read.value.type === 'submission', 'the file is a submission');
  expect(JSON.stringify(session.store.getState().progress)).toMatch(HIDDEN);
  expect(file).not.toMatch(HIDDEN);
  expect(file).toContain('"password": "known"');
  expect(judgeSubmission({ assignment, submission: read.value.submission })).toMatchObject([{ outcome: 'solved' }]);
});
