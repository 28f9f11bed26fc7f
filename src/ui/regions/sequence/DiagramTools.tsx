/** The diagram's controls. Details and the exports are always there, and Details adds zoom, following and the filter. */
import { type Messages, mermaidLabels } from '../../../i18n/index.ts';
import { MERMAID_MAX_TEXT_SIZE, mermaidText, sequenceIds, type TimeRange } from '../../../view/index.ts';
import { copyTextToClipboard } from '../../components/copyToClipboard.ts';
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { unsafeNotice } from '../../components/unsafe/unsafeNotice.ts';
import { ViewHeader } from '../../components/ViewHeader.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { downloadBlob } from '../../core/files/downloadFile.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { useSequenceView } from '../../core/hooks.ts';
import { isInFrame } from '../../core/hosting/sandboxedFrame.ts';
import type { FollowMode } from '../../core/stores/sequence.ts';
import type { DiagramController } from './controller.ts';
import type { ImageFormat } from './exportDiagram.ts';
import { KindFilter } from './KindFilter.tsx';
import type { DiagramInput } from './layout/primitives.ts';
import styles from './SequenceDiagram.module.css';
import { ZoomButtons } from './ZoomButtons.tsx';

const FOLLOW_MODES: readonly FollowMode[] = ['activity', 'playhead', 'off'];

export function DiagramHeader({ controller }: { readonly controller: DiagramController }) {
  const messages = useMessages();
  const hasDetails = useSequenceView((view) => view.hasDetails);
  return (
    <ViewHeader title={messages.workbench.tabs.sequence} hidesTitle className={styles.header}>
      <label className={styles.details}>
        <input type="checkbox" checked={hasDetails} onChange={({ target }) => controller.setDetails(target.checked)} />
        {messages.sequence.details}
      </label>
      <ExportMenu controller={controller} />
    </ViewHeader>
  );
}

export function DetailTools({ controller }: { readonly controller: DiagramController }) {
  const texts = useMessages().sequence;
  const follow = useSequenceView((view) => view.follow);
  return (
    <div className={styles.tools} data-control>
      <ZoomButtons controller={controller} showAllLabel={texts.wholeRun} />
      <Menu
        name="sequenceFollow"
        label={texts.follow.buttons[follow]}
        kind="plain"
        align="end"
        button={
          <>
            {texts.follow.buttons[follow]}
            <Icon name="down" />
          </>
        }
        choices={FOLLOW_MODES.map((mode) => ({
          id: mode,
          text: texts.follow.buttons[mode],
          note: texts.follow.notes[mode],
          chosen: mode === follow,
          choose: () => controller.follow(mode),
        }))}
      />
      <KindFilter />
    </div>
  );
}

const FORMATS: readonly ImageFormat[] = [false, true].flatMap((isPrint) =>
  (['svg', 'png'] as const).map((type) => ({ type, isPrint })),
);

function ExportMenu({ controller }: { readonly controller: DiagramController }) {
  const messages = useMessages();
  const texts = messages.sequence.export;
  const { runs, toasts, tokens } = useApp();
  const { switches } = useDisclosure();
  const notice = () => unsafeNotice(messages, runs.getState().run.scenario.unsafe ?? [], switches);
  const report = (tone: 'done' | 'refused', text: (messages: Messages) => string) =>
    toasts.getState().show({ text, tone, undo: undefined });

  function save(name: string, data: Blob): void {
    downloadBlob(name, data);
    if (isInFrame()) report('done', (all) => all.share.inFrame.note);
  }

  async function saveImage(format: ImageFormat): Promise<void> {
    const input = controller.painted()?.input;
    if (input === undefined) return;
    const { exportImage } = await import('./exportDiagram.ts');
    const title = texts.title(formatClock(input.range.from), formatClock(input.range.to));
    save(fileName(input.range, format.type), await exportImage(input, format, tokens, title, notice()));
  }

  async function exportMermaid(isCopy: boolean): Promise<void> {
    const input = controller.painted()?.input;
    if (input === undefined) return;
    const title = notice() === '' ? '' : `  title ${notice()}\n`;
    const text = mermaidText(input.index, shownIds(input), mermaidLabels(messages), input.live) + title;
    if (!isCopy) save(fileName(input.range, 'mmd'), new Blob([text], { type: 'text/plain' }));
    if (isCopy && !(await copyTextToClipboard(text))) report('refused', (all) => all.events.list.notCopied);
    else if (text.length > MERMAID_MAX_TEXT_SIZE)
      report('refused', (all) => all.events.mermaidTooLarge(text.length, MERMAID_MAX_TEXT_SIZE));
    else if (isCopy) report('done', (all) => all.sequence.export.copied);
  }

  const item = (id: string, text: string, work: () => Promise<void>) => ({
    id,
    text,
    chosen: undefined,
    choose: () => void work().catch(() => report('refused', (all) => all.sequence.export.failed)),
  });
  return (
    <Menu
      name="sequenceExport"
      label={texts.button}
      align="end"
      button={<Icon name="more" />}
      iconOnly
      choices={[
        ...FORMATS.map((format) => {
          const text = (format.isPrint ? texts.savePrint : texts.save)(format.type.toUpperCase());
          return item(format.type + (format.isPrint ? '-print' : ''), text, () => saveImage(format));
        }),
        { ...item('mermaid-copy', texts.copyMermaid, () => exportMermaid(true)), heading: '' },
        item('mermaid', texts.saveMermaid, () => exportMermaid(false)),
      ]}
    />
  );
}

function shownIds({ exchange, index, range, filter, live }: DiagramInput): readonly number[] {
  return exchange?.events.map(({ id }) => id) ?? sequenceIds(index, { ...range, to: Math.min(range.to, live) }, filter);
}

function fileName({ from }: TimeRange, extension: string): string {
  return `sequence-${formatClock(from).replace(':', 'm').replace('.', 's')}.${extension}`;
}
