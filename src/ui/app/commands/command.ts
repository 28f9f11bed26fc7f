/** The types of the command table. */

import type { Language, Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { allows, type Reveals } from '../../core/arrangement/disclose.ts';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { areKeysEnabled } from '../../core/keyboard/singleKeyShortcuts.ts';

/** A row of the table: one menu item and one result of the palette. */
export interface PageCommand {
  /** Unique in its group, and the same in every language. A menu item has it as `data-choice`. */
  readonly id: string;
  readonly text: string;
  /** A description under the label. */
  readonly note?: string | undefined;
  /** Why it does not apply now. The row is shown as disabled, and is not run. */
  readonly disabledReason?: string | undefined;
  /** Consecutive rows with the same section share a heading in a menu. The palette searches it too. */
  readonly section?: string;
  /** Its keyboard shortcut, as a hint. The keys are bound in src/ui/core/keyboard/shortcutTable.ts. */
  readonly keys?: string | undefined;
  /** The state of a radio item or, with `isToggle`, of a checkbox item. */
  readonly chosen?: boolean;
  readonly isToggle?: boolean;
  /** The row and its submenu are left out while this is withheld. Omitted: the internals, so a drill hides a new row. */
  readonly reveals?: Reveals;
  /** The name of the button or other menu that has it. Its own menu then leaves it out, and the palette names this place. */
  readonly home?: string | undefined;
  /** Opens in a menu. The palette lists these rows in place of their parent. */
  readonly submenu?: readonly PageCommand[];
  /** Omitted for a submenu's parent, and for a glossary term, whose note is its definition. */
  readonly run?: () => unknown;
}

export interface PageCommandContext {
  readonly app: AppServices;
  /** The language of the rows, which need not be the page's. */
  readonly language: Language;
  readonly messages: Messages;
}

/** Returns a group's rows for the app's current state. `false` stands for a row that is left out. */
export type CommandGroup = (context: PageCommandContext) => readonly (PageCommand | false)[];

/** The rows that the page offers now, without the keys that are switched off. */
export function commandsOf(group: CommandGroup, context: PageCommandContext): readonly PageCommand[] {
  const disclosure = disclosureOf(context.app);
  const settings = context.app.settings.getState();
  return group(context)
    .flatMap((row) => (row && allows(disclosure, row.reveals ?? 'internals') ? row : []))
    .map((row) => (row.keys === undefined || areKeysEnabled(settings, row.keys) ? row : { ...row, keys: undefined }));
}

export function revealingNothing(group: CommandGroup): CommandGroup {
  return (context) => group(context).map((row) => row && { ...row, reveals: 'nothing' });
}

/** Also reports a command's lazy chunk that fails to load, and redraws a paused page. */
export function runCommand({ actions, scheduler }: AppServices, { run, disabledReason }: PageCommand): void {
  if (disabledReason === undefined) Promise.resolve(run?.()).catch(actions.reportChunkError);
  else actions.refuse(disabledReason);
  scheduler.wake();
}
