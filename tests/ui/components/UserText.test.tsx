/** The spans that `UserText` puts into a sentence. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { UserText } from '../../../src/ui/components/UserText.tsx';

it('keeps a number with its unit, and leaves the user’s own text whole', () => {
  const html = renderToStaticMarkup(<UserText text="wait 3 s: 0.2 s, 5 秒, 2 stores" quoted={['wait 3 s']} />);
  expect([...html.matchAll(/<span class="[^"]*quantity[^"]*">(.*?)</g)].map(([, text]) => text)).toEqual(['0.2 s', '5 秒']);
});
