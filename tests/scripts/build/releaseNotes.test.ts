import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { releaseNotes } from '../../../scripts/build/releaseNotes.ts';

const CHANGELOG =
  '# Changelog\n\n## Unreleased\n\n## 1.2.30\n\n- Later.\n\n## 1.2.3\n\n### Added\n\n- One.\n\n## 1.2.2\n\n## 1.0.0\n\n- First.\n';

test.each([
  ['1.2.3', CHANGELOG, '### Added\n\n- One.'],
  ['1.2.3', CHANGELOG.replaceAll('\n', '\r\n'), '### Added\n\n- One.'],
  ['1.0.0', CHANGELOG, '- First.'],
])('the notes of %s are its section', (version, changelog, value) => {
  expect(releaseNotes(`v${version}`, version, changelog)).toEqual({ ok: true, value });
});

test.each(['v1.2.30', '1.2.3', 'v1.2.3-rc.1', ''])('the tag "%s" does not release 1.2.3', (tag) => {
  expect(releaseNotes(tag, '1.2.3', CHANGELOG)).toEqual({ ok: false, error: expect.stringContaining('needs "v1.2.3"') });
});

test.each(['1.2.2', '2.0.0'])('%s, whose section is empty or missing, is not released', (version) => {
  expect(releaseNotes(`v${version}`, version, CHANGELOG)).toEqual({ ok: false, error: expect.stringContaining(`## ${version}`) });
});

test("it reads the project's changelog", () => {
  const notes = releaseNotes('v0.2.0', '0.2.0', readFileSync('CHANGELOG.md', 'utf8'));
  expect(notes).toEqual({ ok: true, value: expect.stringMatching(/^Commit 4eb0599c/) });
});

test('the script fails for a wrong tag, which stops the workflow', { tags: 'long' }, () => {
  const result = spawnSync(process.execPath, ['--import', 'tsx', 'scripts/build/releaseNotes.ts', 'v0.0.0'], { encoding: 'utf8' });
  expect(result).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('the tag is "v0.0.0"') });
});
