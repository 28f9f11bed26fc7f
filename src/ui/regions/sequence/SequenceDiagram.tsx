/** The Sequence diagram tab: a canvas with its controls, and a caption that describes the selected event. */
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { formatEvent } from '../../../i18n/index.ts';
import type { SequenceEvent } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePainter } from '../../core/hooks.ts';
import { createController } from './controller.ts';
import { DiagramTools } from './DiagramTools.tsx';
import { diagramLabels } from './labels.ts';
import { formatTick } from './layout/axis.ts';
import styles from './SequenceDiagram.module.css';
import { useDiagramSurface } from './useDiagramSurface.ts';

export function SequenceDiagram() {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.sequence;
  const controller = useMemo(() => createController(app), [app]);
  const names = useFrame((frame) => frame.members.map(({ name }) => name), shallow);
  const labels = useMemo(() => diagramLabels(messages, names), [messages, names]);
  const canvas = useRef<HTMLCanvasElement>(null);
  const helpId = useId();
  const [caption, setCaption] = useState('');
  const [isFolded, setFolded] = useState(false);
  const describe = useMemo(
    () => (event: SequenceEvent | undefined) =>
      event === undefined ? '' : `${formatTick(event.at, 1)} ${formatEvent(messages, event)}`,
    [messages],
  );
  const { surface, size, hasCaption, rootAttributes, onKeyDown } = useDiagramSurface('sequence', controller, describe);

  usePainter(() => {
    if (canvas.current !== null) controller.paint(canvas.current, size.current, labels);
    setCaption(describe(controller.selectedEvent()));
    setFolded(controller.painted()?.diagram.isFolded ?? false);
  }, 'second');

  useEffect(() => app.sequence.subscribe(({ filter }, before) => filter !== before.filter && app.scheduler.invalidate()), [app]);

  return (
    <section className={styles.diagram} data-region="sequence" {...rootAttributes} aria-label={messages.workbench.tabs.sequence}>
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
      <DiagramTools controller={controller} />
      <div className={hasCaption ? styles.caption : 'visually-hidden'}>
        <p role="status">{caption}</p>
        {caption === '' && <p>{isFolded ? texts.folded : texts.hint}</p>}
        {hasCaption && caption !== '' && (
          <Button className={styles.inspect} onClick={() => app.inspect()}>
            {texts.inspect}
          </Button>
        )}
      </div>
      <p id={helpId} hidden>
        {texts.keys}
      </p>
    </section>
  );
}
