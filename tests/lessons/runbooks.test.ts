/** Checks the form of the drills' runbooks. `npm run test:clients -- drills` runs them on a real etcd. */
import { describe, expect, it } from 'vitest';
import { DRILLS, loadDrill } from '../../src/lessons/index.ts';

const PLACEHOLDER = /\b[A-Z][A-Z\d]*_[A-Z\d_]+\b/g;
/** Commands that act on the machine where they run. */
const LOCAL_COMMAND = /(?:^|\s)(?:etcd|etcdutl|kill|mv|cp) /;

describe.each(DRILLS)('the runbook of $id', async ({ id }) => {
  const steps = (await loadDrill(id)).challenge.runbook?.steps ?? [];
  const blocks = steps.flatMap(({ commands }) => commands?.split(/\n(?=# on )/) ?? []);

  it.each(['en', 'zh'] as const)('explains each placeholder by its first use, in %s', (language) => {
    let texts = '';
    for (const { text, commands } of steps) {
      texts += text[language];
      expect(commands?.match(PLACEHOLDER)?.filter((name) => !texts.includes(`\`${name}\``)) ?? []).toEqual([]);
    }
  });

  it('names the host of each local command in the first line of its block', () => {
    expect(blocks.filter((block) => LOCAL_COMMAND.test(block) && !block.startsWith('# on '))).toEqual([]);
  });

  it('moves a directory only if it exists, and stops if that fails', () => {
    for (const block of blocks.filter((each) => /\bmv /.test(each)))
      expect(block).toMatch(/^# on .*\nif \[ -e (\S+) \]; then mv \1 .*; fi(?: &&\n|\n?$)/);
  });

  it('starts etcd first in its block, with nohup and a log file', () => {
    for (const block of blocks.filter((each) => /(?:^|\s)etcd /.test(each)))
      expect(block).toMatch(/^# on (n\d)\nnohup etcd (?:.*\\\n)*.* >> \1\.log 2>&1 &$/m);
  });

  it.each(['en', 'zh'] as const)('says how to leave each loop that waits, in %s', (language) => {
    for (const { text, commands } of steps) if (commands?.includes('until ')) expect(text[language]).toContain('Ctrl+C');
  });

  it('deletes no files, and gives slow commands a timeout', () => {
    const commands = blocks.flatMap((block) => block.split(/(?<!\\)\n/));
    expect(commands.filter((command) => /\brm /.test(command))).toEqual([]);
    expect(commands.filter((command) => / (?:compaction|defrag) /.test(command) && !command.includes('--command-timeout'))).toEqual(
      [],
    );
  });
});
