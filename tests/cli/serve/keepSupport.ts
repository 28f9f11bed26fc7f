/** A simulated cluster with a keep file and without sockets. */
import fs, { mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { createServedRun } from '../../../src/cli/serve/initialRun.ts';
import { createKeepWriter, newestMember } from '../../../src/cli/serve/keepWriter.ts';
import { captureState, type Member, type StateSnapshot } from '../../../src/engine/server/index.ts';
import { type Action, actInline, advanceInline, type InlineRun, MILLISECOND } from '../../../src/sim/index.ts';

type Request = Extract<Action, { type: 'call' }>['request'];

/** @returns creates an empty folder, which is removed after the test file */
export function temporaryFolders(): () => string {
  const root = mkdtempSync(join(tmpdir(), 'etcdscope-keep-'));
  afterAll(() => rmSync(root, { recursive: true }));
  return () => mkdtempSync(join(root, 'case-'));
}

/** Replaces functions of `node:fs`. Unlike `vi.mock`, this also reaches modules that an earlier test file has already loaded. */
export function patchFs(functions: object): void {
  Object.assign(fs, functions);
  syncBuiltinESMExports();
}

export function put(key: string, value: string): Request {
  return { type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
}

export function compaction(revision: number): Request {
  return { type: 'compaction', revision, physical: false };
}

export function newRun(members = 1, snapshot?: StateSnapshot): InlineRun {
  return createServedRun({ members, seed: 1, clientPorts: Array.from({ length: 9 }, (_, i) => i + 1), snapshot });
}

export function memberOf(run: InlineRun): Member {
  const member = newestMember(run);
  if (member === undefined) throw new Error('no member runs');
  return member;
}

export function stateOf(run: InlineRun): StateSnapshot {
  return captureState(memberOf(run));
}

/** Sends a request to n1. */
export function submit(run: InlineRun, request: Request): void {
  actInline(run, {
    type: 'call',
    call: run.kernel.journal.length + 1,
    client: 1,
    endpoints: [1],
    request,
    timeout: undefined,
    requireLeader: false,
    text: '',
  });
}

/** Sends a request to n1, and advances until it is applied. @returns the actions that were carried out */
export function send(run: InlineRun, request: Request) {
  submit(run, request);
  return advanceInline(run, run.kernel.now + 5 * MILLISECOND).actions;
}

/** A run whose requests are persisted before `write` returns, as in `serve`. */
export function persistedRun(path: string, run = newRun()) {
  const warnings: string[] = [];
  const keeper = createKeepWriter(path, (message) => warnings.push(message));
  keeper.persist(memberOf(run));
  return {
    run,
    keeper,
    warnings,
    write(request: Request): void {
      send(run, request);
      keeper.persist(memberOf(run));
    },
  };
}
