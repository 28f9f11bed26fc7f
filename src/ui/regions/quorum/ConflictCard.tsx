/** The quorum card for a log conflict: entries of different terms at one index, each with its replica count and its fate. */
import type { ConflictingEntry, EntryName } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { QuorumDots } from '../log/icons.tsx';
import { EntryBadge } from '../log/LogCell.tsx';
import styles from './ConflictCard.module.css';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { CardText, QuorumCard } from './QuorumCard.tsx';

export function ConflictCard({ fact, messages }: FactProps<'logConflict'>) {
  const losers = fact.entries.filter((claim) => claim.fate === 'replaced');
  return (
    <QuorumCard title={messages.conflict(fact.index)}>
      <ul className={styles.claims}>
        {fact.entries.map((claim) => (
          <ConflictRow
            key={claim.entry.term}
            claim={claim}
            losers={losers}
            needed={fact.needed}
            leader={fact.leader}
            messages={messages}
          />
        ))}
      </ul>
    </QuorumCard>
  );
}

function ConflictRow({ claim, losers, needed, leader, messages }: ConflictRowProps) {
  const { entry, fate, fill, onDisk } = claim;
  const entryName = useEntryName(entry);
  const { selection } = useApp();
  return (
    <li
      className={styles.claim}
      data-fate={fate}
      data-term={entry.term}
      onPointerEnter={() => selection.getState().hover({ type: 'entry', term: entry.term, index: entry.index })}
      onPointerLeave={() => selection.getState().hover(undefined)}
    >
      <EntryBadge term={entry.term} kind={entry.kind} entryKey={entry.key} fill={fill} />
      <QuorumDots
        have={fate === 'committed' ? needed : onDisk}
        needed={needed}
        term={entry.term}
        label={messages.dots(onDisk, needed)}
      />
      <CardText
        bold={`${messages.conflictEntry(entryName, entry.term)} ${fate === 'committed' ? messages.conflictCommitted : messages.conflictDisks(claim.disks)}`}
      >
        {describeFate(claim, losers, leader, messages)}
      </CardText>
    </li>
  );
}

interface ConflictRowProps {
  readonly claim: ConflictingEntry;
  readonly losers: readonly ConflictingEntry[];
  readonly needed: number;
  readonly leader: string;
  readonly messages: QuorumMessages;
}

function describeFate(
  claim: ConflictingEntry,
  losers: readonly ConflictingEntry[],
  leader: string,
  messages: QuorumMessages,
): string {
  switch (claim.fate) {
    case 'open':
      return claim.isSafe ? messages.fateSafe : messages.fateOpen;
    case 'lost':
      return messages.fateLost;
    case 'leads':
      return claim.isSafe ? messages.fateSafe : messages.fateLeads(leader);
    case 'overwrittenByLeader':
      return messages.fateOverwrittenByLeader(leader);
    case 'replaced':
      if (claim.areHoldersStopped) return messages.fateStopped(claim.holders);
      return claim.areHoldersUnreachable && claim.island !== '' ? messages.fateIsland(claim.island) : messages.fateNext;
    case 'committed': {
      const holders = losers.flatMap((loser) => loser.holders);
      if (holders.length === 0) return '';
      if (losers.every((loser) => loser.areHoldersStopped)) return messages.winsStopped(holders);
      return losers.every((loser) => loser.areHoldersUnreachable) ? messages.winsSplit(holders) : messages.winsNext(holders);
    }
  }
}

function useEntryName(entry: EntryName): string {
  const { log, quorum } = useMessages();
  if (entry.kind === 'put') return quorum.put(entry.key, entry.value);
  if (entry.kind === 'delete') return log.entry.delete(entry.key);
  return log.short[entry.kind] === '' ? log.entry.other : log.short[entry.kind];
}
