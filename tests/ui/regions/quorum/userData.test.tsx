/** A browser's translator must leave the keys and values on the quorum card alone. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { QuorumCard } from '../../../view/pageSentences.tsx';

test('a title that quotes a command is not translated', () => {
  const call = { kind: 'put', key: 'dog', value: 'cat', deadline: 0 } as const;
  const state = { type: 'lost', member: 'n1', leader: 'n1', index: 2, term: 1 } as const;
  const progress = { phase: 'replicating', wait: undefined, isLost: true, completes: 'no', claims: [] } as const;
  const fact = {
    type: 'request',
    call,
    member: 'n1',
    state,
    quorum: 2,
    diagnosis: undefined,
    outcome: 'lost',
    ...progress,
  } as const;
  const markup = renderToStaticMarkup(<QuorumCard fact={fact} messages={ENGLISH} />);
  expect(markup).toContain('translate="no">put dog cat');
});
