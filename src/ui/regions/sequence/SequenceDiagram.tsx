/** The Sequence diagram tab: a canvas with its controls, and a caption that words the selected event. */
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { formatEvent, sequenceMessages } from '../../../i18n/index.ts';
import type { SequenceEvent } from '../../../view/index.ts';
import controls from '../../components/controls.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useFrame, useMedia, usePainter, useWorkbench } from '../../core/hooks.ts';
import { createController } from './controller.ts';
import { DiagramTools } from './DiagramTools.tsx';
import { attachGestures, handleKey } from './gestures.ts';
import { diagramLabels } from './labels.ts';
import { formatTick } from './layout/axis.ts';
import styles from './SequenceDiagram.module.css';

export function SequenceDiagram() {
  const app = useApp();
  const messages = useMessages();
  const texts = sequenceMessages(messages);
  const controller = useMemo(() => createController(app), [app]);
  const names = useFrame((frame) => frame.members.map(({ name }) => name), shallow);
  const labels = useMemo(() => diagramLabels(messages, names), [messages, names]);
  const surface = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useRef({ width: 0, height: 0 });
  const helpId = useId();
  const [caption, setCaption] = useState('');
  const [isFolded, setFolded] = useState(false);
  // The inspector would replace a diagram that fills the window, so there a click only selects.
  const isMaximized = useWorkbench((state) => state.maximized === 'dock');
  const fillsWindow = useMedia(PHONE) || isMaximized;
  const describe = useMemo(
    () => (event: SequenceEvent | undefined) =>
      event === undefined ? '' : `${formatTick(event.at, 1)} ${formatEvent(messages, event)}`,
    [messages],
  );

  usePainter(() => {
    if (canvas.current !== null) controller.paint(canvas.current, size.current, labels);
    setCaption(describe(controller.selectedEvent()));
    setFolded(controller.painted()?.diagram.isFolded ?? false);
  }, 'second');

  useEffect(() => {
    const { scheduler, selection, sequence } = app;
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) size.current = entry.contentRect;
      scheduler.invalidate();
    });
    if (surface.current !== null) observer.observe(surface.current);
    const subscriptions = [
      selection.subscribe(({ selected }, before) => selected !== before.selected && scheduler.invalidate()),
      sequence.subscribe(({ filter }, before) => filter !== before.filter && scheduler.invalidate()),
    ];
    return () => {
      observer.disconnect();
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [app]);

  useEffect(() => {
    const element = surface.current;
    if (element === null) return;
    return attachGestures(element, controller, {
      onClick: () => fillsWindow || app.inspect(),
      onHover: (event) => element.setAttribute('title', describe(event)),
    });
  }, [app, controller, describe, fillsWindow]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (handleKey(controller, event.key, event.shiftKey, app.inspect)) event.preventDefault();
  }

  return (
    <section className={styles.diagram} data-region="sequence" aria-label={messages.workbench.tabs.sequence}>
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
      <div className={fillsWindow ? styles.caption : 'visually-hidden'}>
        <p role="status">{caption}</p>
        {caption === '' && <p>{isFolded ? texts.folded : texts.hint}</p>}
        {fillsWindow && caption !== '' && (
          <button type="button" className={`${controls.button} ${styles.inspect}`} onClick={() => app.inspect()}>
            {texts.inspect}
          </button>
        )}
      </div>
      <p id={helpId} hidden>
        {texts.keys}
      </p>
    </section>
  );
}
