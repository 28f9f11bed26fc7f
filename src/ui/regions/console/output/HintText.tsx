/** A hint of the scrollback, with the commands that it proposes. Only the first command of the newest hint is in the tab order. */
import { memo } from 'react';
import { correctedLines, type Hint, type SessionLine } from '../../../../console/index.ts';
import { formatRichHint } from '../../../../i18n/index.ts';
import { ProposedCommand, TextWithProposals } from '../../../components/proposal/ProposedCommand.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { typedLineOf } from '../../../core/consoles/sessionLines.ts';
import { useHasInspector } from '../../../core/selection/inspectorContext.ts';
import styles from './Scrollback.module.css';

export type SessionHintLine = Extract<SessionLine, { readonly kind: 'hint' }>;

interface HintTextProps {
  readonly line: SessionHintLine;
  /** The lines that are shown with it. */
  readonly lines: readonly SessionLine[];
  /** It belongs to an earlier command or demo, so Tab skips it. */
  readonly isQuiet?: boolean;
}

export function HintText({ line, lines, isQuiet = false }: HintTextProps) {
  const isNewest = !isQuiet && lines.findLast(({ kind }) => kind === 'hint')?.number === line.number;
  return <FormattedHint hint={line.hint} typed={typedLineOf(lines, line.command)} isNewest={isNewest} />;
}

interface FormattedHintProps {
  readonly hint: Hint;
  /** The command line that it is about; '' if unknown. */
  readonly typed: string;
  readonly isNewest: boolean;
}

/** Memoized, because the scrollback renders with each line of output. */
const FormattedHint = memo(function FormattedHint({ hint, typed, isNewest }: FormattedHintProps) {
  const messages = useMessages();
  const { arrangement } = useApp();
  if (hint.code === 'basicHelp') return <BasicHelp isNewest={isNewest} />;
  return (
    <>
      <TextWithProposals text={formatRichHint(messages, hint, correctedLines(typed, hint))} tabStopCount={isNewest ? 1 : 0} />
      {'shownBy' in hint && hint.shownBy === 'log' && (
        <PageLink
          label={messages.panels.names.memberLog}
          isNewest={isNewest}
          onClick={() => arrangement.dispatch({ type: 'showPanel', panel: 'memberLog' })}
        />
      )}
    </>
  );
});

/** Opens something that only the full page has. */
function PageLink({
  label,
  isNewest,
  onClick,
}: {
  readonly label: string;
  readonly isNewest: boolean;
  readonly onClick: () => void;
}) {
  return (
    useHasInspector() && (
      <>
        {' · '}
        <button type="button" className={styles.link} tabIndex={isNewest ? undefined : -1} onClick={onClick}>
          {label}
        </button>
      </>
    )
  );
}

function BasicHelp({ isNewest }: { readonly isNewest: boolean }) {
  const { consoleHints, tutorial } = useMessages();
  const { examples, more } = consoleHints.basicHelp;
  const { overlay } = useApp();
  return (
    <>
      <div className={styles.examples}>
        {Object.entries(examples).map(([line, purpose], at) => (
          <div key={line}>
            <ProposedCommand line={line} isTabStop={isNewest && at === 0} /> <span>{purpose}</span>
          </div>
        ))}
      </div>
      <TextWithProposals text={more} tabStopCount={0} />
      <PageLink
        label={tutorial.title}
        isNewest={isNewest}
        onClick={() => overlay.getState().open('catalog', { initialTab: 'article' })}
      />
    </>
  );
}
