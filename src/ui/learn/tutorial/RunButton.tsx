/** The tutorial bar's button that runs the row's next command. After the last one, it starts the row over. */

import { useEffect } from 'react';
import styles from '../../components/Banner.module.css';
import { Button } from '../../components/Button.tsx';
import { FillPromptContext, ProposedCommand } from '../../components/proposal/ProposedCommand.tsx';
import { fillPrompt } from '../../core/actions/fillPrompt.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { useConsoles } from '../../regions/console/useConsoles.ts';
import { enteredCount, offerCommand, runCommand } from './rowCommands.ts';
import type { RowActions } from './rows/row.ts';

export function RunButton({ rowActions, onRestart }: { readonly rowActions: RowActions; readonly onRestart: () => void }) {
  const messages = useMessages().tutorial;
  const app = useApp();
  const isPhone = useArrangement((shown) => shown.isPhone);
  const { store, consoles } = useConsoles();
  const { commands = [] } = rowActions;
  const count = enteredCount(consoles, commands);
  const next = commands[count];
  useEffect(() => {
    if (next === undefined || isPhone) return;
    offerCommand(app, store, rowActions, next);
    // The console renders in the next frame.
    const request = requestAnimationFrame(() => app.pageState.getState().prompt?.focus());
    return () => cancelAnimationFrame(request);
  }, [app, store, rowActions, next, isPhone]);
  const label = commands.length === 1 ? messages.runCommand : messages.runStep(count + 1, commands.length);
  return (
    <span className={styles.command}>
      {isPhone && next !== undefined && (
        <FillPromptContext value={(line) => fillPrompt(app, line, next.client)}>
          <ProposedCommand line={next.line} />
        </FillPromptContext>
      )}
      <Button
        kind={next && 'primary'}
        data-action="runCommand"
        title={next?.line}
        onClick={() => (next !== undefined && runCommand(app, store, rowActions, next)) || onRestart()}
      >
        {next === undefined ? messages.restart : label}
      </Button>
    </span>
  );
}
