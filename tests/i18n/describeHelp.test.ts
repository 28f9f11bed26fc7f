/** Every language has help text for every etcdctl command and flag, and none for commands or flags that do not exist. */
import { describe, expect, test } from 'vitest';
import type { HelpKey } from '../../src/console/index.ts';
import { LANGUAGES, loadMessages } from '../../src/i18n/index.ts';
import { helpKeys } from '../console/helpKeys.ts';

/** The message keys under which a description may be found, most specific first. */
function placesOf(
  key: HelpKey,
): readonly (readonly [area: 'commands' | 'descriptions' | 'examples' | 'flags' | 'remarks', name: string])[] {
  switch (key.kind) {
    case 'command':
      return [['commands', key.command]];
    case 'description':
      return [['descriptions', key.command]];
    case 'examples':
      return [['examples', key.command]];
    case 'remark':
      return [['remarks', key.command]];
    case 'flag':
      return [
        ['flags', `${key.command} --${key.flag}`],
        ['flags', `--${key.flag}`],
      ];
  }
}

describe.each(LANGUAGES)('$name', ({ language }) => {
  test('describes every command and flag', async () => {
    const etcdctl = (await loadMessages(language)).etcdctlHelp;
    const needed = helpKeys().filter(({ kind }) => kind !== 'remark' || language !== 'en'); // in English they are etcdctl's own
    const gaps = needed.filter((key) => !placesOf(key).some(([area, name]) => (etcdctl[area][name] ?? '') !== ''));
    expect(gaps).toEqual([]);
  });

  test('has no unused descriptions', async () => {
    const etcdctl = (await loadMessages(language)).etcdctlHelp;
    const used = new Set(helpKeys().flatMap((key) => placesOf(key).map(([area, name]) => `${area} ${name}`)));
    const defined = (['commands', 'descriptions', 'examples', 'flags', 'remarks'] as const).flatMap((area) =>
      Object.keys(etcdctl[area]).map((name) => `${area} ${name}`),
    );
    expect(defined.filter((name) => !used.has(name))).toEqual([]);
  });
});
