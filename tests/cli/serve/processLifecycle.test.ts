// `serve --save` as a process: the run is written however the process ends.
// @module-tag long
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { isPipe } from '../../../src/cli/serve/processLifecycle.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { scriptOf } from '../support.ts';
import { temporaryFolders } from './keepSupport.ts';

const newFolder = temporaryFolders();
/** Stands in for a bug: throws outside any handler when the line `bug` arrives. */
const BUG = `data:text/javascript,process.stdin.on('data', (line) => { if (line == 'bug\\n') throw new Error('a bug'); }).pause()`;

test.each<[string, (child: ChildProcessWithoutNullStreams) => unknown, number]>([
  ['SIGHUP', (child) => child.kill('SIGHUP'), 0],
  ['SIGQUIT', (child) => child.kill('SIGQUIT'), 0],
  ['a closed standard output', (child) => child.stdout.destroy().once('close', () => child.stdin.write('status\n')), 0],
  ['an uncaught error', (child) => child.stdin.write('bug\n'), 1],
])('the run is saved after %s', async (_, end, exitCode) => {
  const path = join(newFolder(), 'run.json');
  const options = ['--port', '0', '--members', '1', '--save', path];
  const child = spawn(process.execPath, ['--import', BUG, scriptOf('serve'), ...options]);
  await once(child.stdout, 'data');
  child.stdin.write('pause 1\n');
  await once(child.stdout, 'data');
  end(child);
  expect(await once(child, 'exit')).toEqual([exitCode, null]);
  const saved = readRunFile(readFileSync(path, 'latin1'));
  expect(saved.ok && saved.value.run.journal.map(({ action }) => action.type)).toEqual(['pause']);
});

test('a pipe is recognised by its stream, which also works on Windows', () => {
  const terminal = Object.assign(new Socket(), { isTTY: true });
  expect([new Socket(), terminal, Readable.from([])].map(isPipe)).toEqual([true, false, false]);
});
