/** Web storage items and the unload buffer. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { DATABASES, WEB_STORAGE } from '../../../src/ui/persistence/storage.ts';
import { createUnloadBuffer } from '../../../src/ui/persistence/unloadBuffer.ts';
import { stubWebStorage } from './stubWebStorage.ts';

const fail = () => {
  throw new Error('storage is full or blocked');
};

test('every item keeps its released area, key and encoding, and docs/hosting.md lists it', () => {
  const [local, session] = [stubWebStorage('localStorage'), stubWebStorage('sessionStorage')];
  for (const [name, item] of Object.entries(WEB_STORAGE)) item.write(name);
  expect(Object.fromEntries(local)).toEqual({
    'etcdscope.settings': '"settings"',
    'etcdscope.members': 'memberPlacement',
    'etcdscope.lessons.1': '"lessonProgress"',
    'etcdscope.path.1': '"lessonPath"',
    'etcdscope.tutorial': '"tutorialProgress"',
    'etcdscope.assignments.1': '"assignments"',
    'etcdscope.assignments.progress.1': '"assignmentProgress"',
    'etcdscope.assignments.draft.1': '"assignmentDraft"',
    'etcdscope.logEditor.1': '"logEditor"',
    'etcdscope.lessonDrafts.1': '"lessonDrafts"',
    'etcdscope.ownLessons.1': '"ownLessons"',
  });
  expect(Object.fromEntries(session)).toEqual({
    'etcdscope.receivedLessons.1': '"receivedLessons"',
    'etcdscope.tab': 'tabName',
    'etcdscope.tab.inUse': 'tabNameInUse',
    'etcdscope.branches': 'branchTreeKey',
    'etcdscope.tail': '"pendingAutosave"',
    'etcdscope.branches.tail': '"pendingBranchesVersion1"',
    'etcdscope.branches.tail.2': '"pendingBranchesVersion2"',
    'etcdscope.branches.tail.3': '"pendingBranches"',
    'etcdscope.lesson': '"lessonPosition"',
    'etcdscope.assignment': 'openAssignment',
    'etcdscope.tutorial.row': '"legacyTutorialRow"',
    'etcdscope.practice.1': '"practice"',
    'etcdscope.class': '"classroom"',
    'etcdscope.ports': '"clientPorts"',
    'etcdscope.ports.pace': '"clientSpeed"',
  });
  const docs = readFileSync(new URL('../../../docs/hosting.md', import.meta.url), 'utf8');
  const names = [...local.keys(), ...session.keys(), ...Object.values(DATABASES).map(({ name }) => name)];
  expect(names.filter((name) => !docs.includes(`\`${name}\``))).toEqual([]);

  for (const [name, item] of Object.entries(WEB_STORAGE)) {
    expect(item.read()).toBe(name);
    item.write(undefined);
    expect(item.read()).toBeUndefined();
  }
  expect(local.size + session.size).toBe(0);
});

test('invalid JSON, failing methods and a blocked storage area read as missing, and writes do not throw', () => {
  stubWebStorage('localStorage').set('etcdscope.settings', '{');
  expect(WEB_STORAGE.settings.read()).toBeUndefined();
  for (const descriptor of [{ value: { getItem: fail, setItem: fail, removeItem: fail } }, { get: fail }]) {
    Object.defineProperty(globalThis, 'localStorage', descriptor);
    WEB_STORAGE.settings.write({});
    WEB_STORAGE.settings.write(undefined);
    expect(WEB_STORAGE.settings.read()).toBeUndefined();
  }
});

test('the unload buffer returns its changes once, and drops older ones if the new ones do not fit', () => {
  stubWebStorage('sessionStorage');
  const buffer = createUnloadBuffer<number[]>(WEB_STORAGE.pendingAutosave);
  buffer.stash([1]);
  expect([buffer.take(), buffer.take()]).toEqual([[1], undefined]);
  buffer.stash([2]);
  vi.spyOn(sessionStorage, 'setItem').mockImplementation(fail);
  buffer.stash([3]);
  expect(buffer.take()).toBeUndefined();
});
