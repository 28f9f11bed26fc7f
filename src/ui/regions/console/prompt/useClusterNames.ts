/** The names that the prompt may suggest: none while a question is open, and in a drill only those that the session has printed. */
import type { CompletionQuery, SuggestionData } from '../../../../console/index.ts';
import { leaseClock } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { usePublishedFrame, useRun } from '../../../core/hooks.ts';
import type { NameSource } from './useLineEditor.ts';

const SECOND = 1_000_000;

export function useClusterNames({ client, member, session }: ConsoleTab, known: SuggestionData): NameSource {
  const { pageState } = useApp();
  const run = useRun();
  const messages = useMessages().storeChart;
  const { names: revealsNames, internals } = useDisclosure();
  const version = usePublishedFrame(({ members, time }) =>
    session.input === '' ? '' : `${members[member - 1]?.appliedIndex} ${Math.floor(time / SECOND)}`,
  );

  async function lookUp({ kind, prefix }: CompletionQuery): Promise<Partial<SuggestionData>> {
    if (!revealsNames) return {};
    const time = run.playhead() + 1;
    const names = await run.query('names', time, member, prefix, kind === 'keys');
    if (!internals) {
      const output = session.lines.flatMap((line) => (line.kind === 'stdout' ? [line.text] : [])).join('\n');
      const lists = (['keys', 'leases', 'members', 'users', 'roles'] as const).map((list) => [
        list,
        names[list].filter((name) => output.includes(name)),
      ]);
      return { ...names, ...Object.fromEntries(lists) };
    }
    if (kind !== 'leases') return { ...names, recentKey: pageState.getState().followedKey };
    const { leases } = await run.query('leases', time);
    // The one that was granted or renewed last comes first.
    const notes = leases
      .toSorted((a, b) => b.endsAt - b.ttl * SECOND - (a.endsAt - a.ttl * SECOND))
      .map((lease) => {
        const clock = leaseClock(lease, time);
        return [
          lease.id.padStart(16, '0'),
          clock.type === 'running'
            ? messages.secondsLeftShort(String(Math.floor(clock.seconds)))
            : messages.leaseStates[clock.type],
        ] as const;
      });
    return { ...names, leases: notes.map(([id]) => id), leaseNotes: new Map(notes) };
  }

  return { known, scope: `${client} ${member} ${revealsNames} ${internals}`, version, lookUp };
}
