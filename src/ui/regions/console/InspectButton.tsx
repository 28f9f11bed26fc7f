/** Opens a request in the inspector. Its label is drawn by CSS, so that it is not part of copied console text. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useRun, useSettings } from '../../core/hooks.ts';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './InspectButton.module.css';

interface InspectButtonProps {
  readonly call: number;
  readonly command: string;
  /** The request is waiting or has failed. */
  readonly showsWhy: boolean;
  /** In the scrollback, whose lines are reached by the arrow keys and inspected by Enter. */
  readonly isInLine?: boolean;
}

export function InspectButton({ call, command, showsWhy, isInLine = false }: InspectButtonProps) {
  const messages = useMessages().console;
  const { inspect } = useApp();
  const isPresenting = useSettings((settings) => settings.isPresentationMode);
  const run = useRun();
  const { explanations } = useDisclosure();
  const drawn = useDrawn();
  if (!useHasInspector() || !drawn.panels || (isPresenting && isInLine)) return undefined;
  const label = showsWhy ? messages.why : messages.inspect;
  return (
    <button
      type="button"
      className={styles.inspect}
      tabIndex={isInLine ? -1 : undefined}
      data-label={label}
      data-why={showsWhy || undefined}
      aria-label={`${label} ${command}`}
      onClick={(event) => {
        event.stopPropagation(); // a click on the line would toggle the selection
        const subject = { type: 'call', call } as const;
        inspect(showsWhy && explanations ? { type: 'question', subject, askedAt: run.playhead() } : subject);
      }}
    />
  );
}
