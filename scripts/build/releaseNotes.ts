/**
 * Prints the changelog's section for a release tag. Fails unless the tag names the package's version and the section has text.
 *
 *     tsx scripts/build/releaseNotes.ts TAG
 */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import project from '../../package.json' with { type: 'json' };
import { fail, ok, type Result } from '../../src/base/index.ts';

export function releaseNotes(tag: string, version: string, changelog: string): Result<string, string> {
  if (tag !== `v${version}`) return fail(`the tag is "${tag}", but the version in package.json needs "v${version}"`);
  const sections = changelog.split(/^## /m).map((section) => section.split(/\r?\n/));
  const [, ...lines] = sections.find(([heading]) => heading?.trim() === version) ?? [];
  const notes = lines.join('\n').trim();
  return notes === '' ? fail(`CHANGELOG.md has no text under "## ${version}"`) : ok(notes);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
  const notes = releaseNotes(process.argv[2] ?? '', project.version, changelog);
  if (notes.ok) process.stdout.write(`${notes.value}\n`);
  else {
    process.stderr.write(`releaseNotes: ${notes.error}\n`);
    process.exitCode = 1;
  }
}
