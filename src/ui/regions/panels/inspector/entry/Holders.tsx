/** A table of how far an entry has come on each member. */
import type { EntryHolder } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { InspectLink, Table } from '../parts/parts.tsx';

export function Holders({ holders, index }: { readonly holders: readonly EntryHolder[]; readonly index: number }) {
  const messages = useMessages().requestInspector.entry;
  const mark = (isSet: boolean) => (
    <td>
      <span role="img" aria-label={isSet ? messages.yes : messages.no}>
        {isSet ? '✓' : '–'}
      </span>
    </td>
  );
  return (
    <Table columns={messages.columns}>
      {holders.map(({ name, isUp, holding }) => (
        <tr key={name} data-holding={holding.type}>
          <th scope="row">{isUp ? name : messages.stopped(name)}</th>
          {holding.type === 'log' ? (
            <>
              {mark(isUp)}
              {mark(holding.onDisk)}
              {mark(holding.isCommitted)}
              {mark(holding.isApplied)}
            </>
          ) : (
            <td colSpan={4}>
              {holding.type === 'other' ? (
                <InspectLink item={{ type: 'entry', term: holding.term, index }}>{messages.hasOther(holding.term)}</InspectLink>
              ) : (
                messages[holding.type]
              )}
            </td>
          )}
        </tr>
      ))}
    </Table>
  );
}
