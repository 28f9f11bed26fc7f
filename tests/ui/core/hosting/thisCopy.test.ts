/** The capabilities of the site and the single file at each kind of address. */

import { expect, test } from 'vitest';
import { CONTENT_PARAMS } from '../../../../src/ui/app/urlParams.ts';
import { withHostParams } from '../../../../src/ui/core/hosting/hostQuery.ts';
import { abilitiesOf } from '../../../../src/ui/core/hosting/thisCopy.ts';

const PUBLIC = 'https://example.com/raft/';
const at = (url: string, isSingleFile: boolean, publishedUrl?: string) =>
  abilitiesOf({ location: new URL(url), isSingleFile, publishedUrl });

test.each(['file:///home/ann/a.html', 'file://server/ann/a.html', 'content://downloads/ann'])('%s stays private', (url) => {
  const onDisk = { place: 'disk', isSite: false, mayHaveLocalServer: false, sharesLocks: false, hasLocalLinks: false };
  expect(at(url, true)).toEqual(onDisk);
  expect(at(url, true, PUBLIC)).toEqual({ ...onDisk, linkUrl: PUBLIC, schemaBaseUrl: PUBLIC });
});

test.each(['localhost', '127.0.0.1', '[::1]', '[::]', 'a.localhost', '0.0.0.0', 'localhost.', '[::ffff:127.0.0.1]'])(
  'only the site may have a server at %s',
  (host) => {
    const url = new URL(`http://${host}:8080/`).href;
    expect(at(url, false)).toMatchObject({ mayHaveLocalServer: true, linkUrl: url, hasLocalLinks: true });
    expect(at(url, false, PUBLIC)).toMatchObject({ linkUrl: PUBLIC, hasLocalLinks: false });
    expect(at(url, true)).toMatchObject({ mayHaveLocalServer: false, isSite: false });
  },
);

test.each(['example.org', '192.168.1.2', 'notlocalhost', 'localhost.example.org'])('a copy at %s links to itself', (host) => {
  const url = `http://${host}/course/a.html`;
  expect(at(`${url}?seed=1#top`, false, PUBLIC)).toMatchObject({ mayHaveLocalServer: false, linkUrl: url, schemaBaseUrl: url });
  expect(at(url, true)).toMatchObject({ linkUrl: url, schemaBaseUrl: undefined, sharesLocks: true });
});

test.each(['example.org', 'localhost'])('the single file at %s shares no address that has a token', (host) => {
  const url = `http://${host}/f.html`;
  expect(at(`${url}?seed=1&token=abc`, true)).toMatchObject({ place: 'private', linkUrl: undefined });
  expect(at(`${url}?abc`, true, PUBLIC).linkUrl).toBe(PUBLIC);
  for (const name of [...CONTENT_PARAMS, 'seed', 'unsafe', 'utm_source']) expect(at(`${url}?${name}=1`, true).linkUrl).toBe(url);
});

test("the user's own navigation keeps the token", () => {
  expect(withHostParams('?file=a#b', '?lesson=L01&sig=a%20b~')).toBe('?sig=a%20b~&file=a#b');
});
