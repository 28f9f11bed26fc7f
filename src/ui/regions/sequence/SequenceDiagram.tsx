/** The Sequence diagram tab: a canvas with its controls, and a caption that describes the selected event. */
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { formatEvent } from '../../../i18n/index.ts';
import type { SequenceEvent, SequenceExchange } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { usePainter, useSequenceView } from '../../core/hooks.ts';
import { createController } from './controller.ts';
import { DetailTools, DiagramHeader } from './DiagramTools.tsx';
import { diagramLabels } from './labels.ts';
import { formatTick } from './layout/axis.ts';
import styles from './SequenceDiagram.module.css';
import { useDiagramSurface } from './useDiagramSurface.ts';

export function SequenceDiagram() {
  const app = useApp();
  const announceCaption = useAnnouncedElement('changed');
  const messages = useMessages();
  const texts = messages.sequence;
  const controller = useMemo(() => createController(app), [app]);
  const labels = useMemo(() => diagramLabels(messages), [messages]);
  const canvas = useRef<HTMLCanvasElement>(null);
  const helpId = useId();
  const [caption, setCaption] = useState('');
  const [isFolded, setFolded] = useState(false);
  const [exchange, setExchange] = useState<SequenceExchange>();
  const hasDetails = useSequenceView((view) => view.hasDetails);
  const describe = useMemo(
    () => (event: SequenceEvent | undefined) =>
      event === undefined ? '' : `${formatTick(event.at, 1)} ${formatEvent(messages, event)}`,
    [messages],
  );
  const { surface, size, hasCaption, rootAttributes, onKeyDown } = useDiagramSurface('sequence', controller, describe);

  usePainter((run) => {
    if (canvas.current !== null) controller.paint(canvas.current, size.current, labels);
    setCaption(describe(controller.selectedEvent()));
    setFolded(controller.painted()?.diagram.isFolded ?? false);
    // During playback, an exchange that unfolds changes too often for a screen reader.
    const shown = controller.painted()?.input.exchange;
    setExchange(shown?.isUnfolding && run.state().playing ? undefined : shown);
  }, 'second');

  useEffect(() => app.sequence.subscribe(({ filter }, before) => filter !== before.filter && app.scheduler.invalidate()), [app]);

  return (
    <section
      className={styles.diagram}
      data-region="sequence"
      data-is-plain={!hasDetails || undefined}
      {...rootAttributes}
      aria-label={messages.workbench.tabs.sequence}
    >
      {!rootAttributes['data-is-subject'] && <DiagramHeader controller={controller} />}
      <div
        ref={surface}
        className={styles.surface}
        role="application"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it has keyboard controls of its own
        tabIndex={0}
        aria-label={messages.workbench.tabs.sequence}
        aria-describedby={helpId}
        data-arrows="own"
        onKeyDown={onKeyDown}
      >
        <canvas ref={canvas} className={styles.canvas} />
      </div>
      {hasDetails && <DetailTools controller={controller} />}
      {exchange?.earlier !== undefined && <p className="visually-hidden">{texts.plain.earlier[exchange.earlier]}</p>}
      {exchange !== undefined && <DecidingPath exchange={exchange} />}
      <div className={hasCaption && (hasDetails || caption !== '') ? styles.caption : 'visually-hidden'}>
        <p ref={announceCaption} data-caption>
          {caption}
        </p>
        {caption === '' && hasDetails && <p>{isFolded ? texts.folded : texts.hint}</p>}
        {hasCaption && caption !== '' && (
          <Button className={styles.inspect} onClick={() => app.inspect()}>
            {texts.inspect}
          </Button>
        )}
      </div>
      <p id={helpId} hidden>
        {hasDetails ? texts.keys : texts.plainKeys}
      </p>
    </section>
  );
}

/** Tells screen readers what the strong arrows show. */
function DecidingPath({ exchange }: { readonly exchange: SequenceExchange }) {
  const messages = useMessages();
  return (
    <ol className="visually-hidden" aria-label={messages.sequence.decidingPath}>
      {exchange.events
        .filter(({ id }) => exchange.path.has(id))
        .map((event) => (
          <li key={event.id}>{formatEvent(messages, event)}</li>
        ))}
    </ol>
  );
}
