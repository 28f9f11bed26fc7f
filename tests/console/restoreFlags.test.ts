/** The errors were printed by etcdutl 3.6.14 for `--name a`. */
import { expect, it } from 'vitest';
import { checkPeerUrls } from '../../src/console/commands/restoreFlags.ts';

const LOCAL = 'http://localhost:2380';
const OTHER = 'http://127.0.0.2:2380';
const MISSING = `--initial-cluster has a=${OTHER} but missing from --initial-advertise-peer-urls=${LOCAL}`;

it.each([
  [`b=${OTHER},a=${LOCAL}`, LOCAL, undefined],
  [`a=${OTHER}`, LOCAL, `${MISSING} (resolved urls: "${LOCAL}" != "${OTHER}")`],
  [`a=${OTHER},a=${LOCAL}`, LOCAL, `${MISSING} (len(["${LOCAL}"]) != len(["${OTHER}" "${LOCAL}"]))`],
  [`a=${LOCAL},b=${LOCAL}`, LOCAL, `initial cluster a=${LOCAL},b=${LOCAL} has duplicate url`],
  ['a=127.0.0.1:2380', LOCAL, 'parse "127.0.0.1:2380": first path segment in URL cannot contain colon'],
  [
    `a=${LOCAL}`,
    `${LOCAL},${OTHER}`,
    `--initial-advertise-peer-urls has ${OTHER} but missing from --initial-cluster=a=${OTHER},a=${LOCAL}`,
  ],
])('checks --initial-cluster %s against %s', (cluster, advertised, error) => {
  expect(checkPeerUrls('a', cluster, advertised)).toBe(error);
});
