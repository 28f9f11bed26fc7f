/**
 * Decides which sessions stay in view when the user turns to another one: those whose program, such as a watch, runs until it is
 * interrupted. Closing the split waives this for the programs that run at that moment.
 */
import { isBlocked } from './consolePanes.ts';
import type { Consoles, ConsoleTab } from './consoleState.ts';

export interface ProgramsInView {
  /** The clients whose sessions must not be hidden. */
  keptClients(consoles: Pick<Consoles, 'tabs' | 'panes'>): readonly number[];
  /** Lets the programs that now run in these sessions be hidden, and no others. */
  waive(tabs: readonly ConsoleTab[]): void;
}

/** @param hasRoom whether two panes fit. It may measure the page, so it is called only if the answer matters. */
export function createProgramsInView(hasRoom: () => boolean): ProgramsInView {
  let waived: readonly string[] = [];
  return {
    keptClients({ tabs, panes }) {
      const shown = tabs.filter((tab) => panes.some((pane) => pane.shown === tab.client));
      const kept = shown.filter((tab) => isBlocked(tab) && !waived.includes(programKeyOf(tab)));
      const fits = kept.length === 0 || panes.length > 1 || hasRoom();
      return fits ? kept.map(({ client }) => client) : [];
    },
    waive(tabs) {
      waived = tabs.filter(isBlocked).map(programKeyOf);
    },
  };
}

/** It stays the same when a branch resumes the program. */
function programKeyOf({ client, session: { running } }: ConsoleTab): string {
  return `${client} ${running?.since} ${running?.line}`;
}
