/** One line above the prompt with the newest watch event or error of a pane's hidden sessions. */
import { isolateBidiControls } from '../../../components/isolateBidiControls.tsx';
import { useClientName, useMessages } from '../../../core/appContext.tsx';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { useRunState } from '../../../core/hooks.ts';
import styles from './HiddenOutput.module.css';
import { newestUnread } from './latestProgram.ts';

export function HiddenOutput({ tabs }: { readonly tabs: readonly ConsoleTab[] }) {
  const { outcomes, programOf } = useMessages().console;
  const clientName = useClientName();
  const atLive = useRunState((state) => state.atLive);
  const output = atLive ? newestUnread(tabs) : undefined;
  const outcome = output?.program.end?.outcome;
  return (
    <div className={styles.box} data-hidden-output>
      {output !== undefined && (
        <p className={styles.line}>
          {programOf(clientName(output.client), output.program.name, outcome && outcomes[outcome])}
          <samp translate="no">{isolateBidiControls(output.text)}</samp>
        </p>
      )}
    </div>
  );
}
