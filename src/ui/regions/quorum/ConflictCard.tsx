/** The quorum card for a log conflict: entries of different terms at one index, each with its replica count and its fate. */
import type { Claim, EntryName } from '../../../view/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import { EntryFace } from '../log/LogCell.tsx';
import { Dots } from '../log/icons.tsx';
import { Card, Say } from './QuorumCard.tsx';
import type { FactProps, Said } from './cardProps.ts';
import styles from './ConflictCard.module.css';

export function TwiceView({ fact, words }: FactProps<'twice'>) {
  const losers = fact.claims.filter((claim) => claim.fate === 'replaced');
  return (
    <Card title={words.twice(fact.index)} note={words.twiceNote}>
      <ul className={styles.claims}>
        {fact.claims.map((claim) => (
          <ConflictingEntry
            key={claim.entry.term}
            claim={claim}
            losers={losers}
            needed={fact.needed}
            leader={fact.leader}
            words={words}
          />
        ))}
      </ul>
    </Card>
  );
}

function ConflictingEntry({ claim, losers, needed, leader, words }: ConflictingEntryProps) {
  const { entry, fate, fill, onDisk } = claim;
  const entryName = useEntryName(entry);
  const { selection } = useHouse();
  return (
    <li
      className={styles.claim}
      data-fate={fate}
      data-term={entry.term}
      onPointerEnter={() => selection.getState().hover({ type: 'entry', term: entry.term, index: entry.index })}
      onPointerLeave={() => selection.getState().hover(undefined)}
    >
      <EntryFace term={entry.term} kind={entry.kind} entryKey={entry.key} fill={fill} />
      <Dots
        have={fate === 'committed' ? needed : onDisk}
        needed={needed}
        term={entry.term}
        label={words.dots(Math.min(onDisk, needed), needed)}
      />
      <Say bold={`${words.claim(entryName, entry.term)} ${fate === 'committed' ? words.claimCommitted : words.claimDisks(onDisk)}`}>
        {describeFate(claim, losers, leader, words)}
      </Say>
    </li>
  );
}

interface ConflictingEntryProps {
  readonly claim: Claim;
  readonly losers: readonly Claim[];
  readonly needed: number;
  readonly leader: string;
  readonly words: Said;
}

function describeFate(claim: Claim, losers: readonly Claim[], leader: string, words: Said): string {
  switch (claim.fate) {
    case 'open':
      return words.fateOpen;
    case 'lost':
      return words.fateLost;
    case 'leads':
      return claim.isSafe ? words.fateSafe : words.fateLeads(leader);
    case 'yields':
      return words.fateYields(leader);
    case 'replaced':
      if (claim.asleep) return words.fateSleeping(claim.holders);
      return claim.apart && claim.island !== '' ? words.fateIsland(claim.island) : words.fateNext;
    case 'committed': {
      const holders = losers.flatMap((loser) => loser.holders);
      if (holders.length === 0) return '';
      if (losers.every((loser) => loser.asleep)) return words.winsSleeping(holders);
      return losers.every((loser) => loser.apart) ? words.winsSplit(holders) : words.winsNext(holders);
    }
  }
}

function useEntryName(entry: EntryName): string {
  const { log } = useWords();
  if (entry.kind === 'put') return log.needed.put(entry.key, entry.value);
  if (entry.kind === 'delete') return log.entry.delete(entry.key);
  return log.short[entry.kind] === '' ? log.entry.other : log.short[entry.kind];
}
