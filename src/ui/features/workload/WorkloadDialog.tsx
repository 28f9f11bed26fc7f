/** The dialog that starts, changes and stops the background workload. */

import { type FormEvent, useId, useState } from 'react';
import {
  DEFAULT_WORKLOAD,
  MAX_WORKLOAD_KEYS,
  MAX_WORKLOAD_RATE,
  STOP_WORKLOAD,
  WORKLOAD_KEY_PREFIX,
  WORKLOAD_TIMEOUT,
  type Workload,
} from '../../../view/index.ts';
import { Button, SubmitButton } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { parseWholeNumber } from '../../core/format/parseWholeNumber.ts';
import { useRun, useRunState } from '../../core/hooks.ts';
import styles from './WorkloadDialog.module.css';

const FIELDS = [
  { name: 'rate', least: 1, most: MAX_WORKLOAD_RATE },
  { name: 'reads', least: 0, most: 100 },
  { name: 'keys', least: 1, most: MAX_WORKLOAD_KEYS },
] as const;

export function WorkloadDialog() {
  const messages = useMessages().workload;
  const formId = useId();
  const { actions, overlay } = useApp();
  const run = useRun();
  // While playback is paused, the latest settings may not have been executed yet.
  const pending = useRunState(({ waiting }) => waiting.findLast((action) => action.type === 'workload'));
  const latest = pending ?? run.frame().faults.workload;
  const current = latest?.rate === 0 ? undefined : latest;
  const [texts, setTexts] = useState<Partial<Record<keyof Workload, string>>>({});
  const textOf = (name: keyof Workload) => texts[name] ?? `${(current ?? DEFAULT_WORKLOAD)[name]}`;
  const [rate, reads, keys] = FIELDS.map(({ name, least, most }) => parseWholeNumber(textOf(name), least, most));
  const values = { rate, reads, keys };
  const close = () => overlay.getState().close('workload');

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (rate === undefined || reads === undefined || keys === undefined) {
      event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
      return;
    }
    close();
    actions.inject({ type: 'workload', rate, reads, keys });
  }

  function stop(): void {
    close();
    actions.inject(STOP_WORKLOAD);
  }

  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <form id={formId} onSubmit={submit}>
        <p className={content.intro}>{messages.lead(WORKLOAD_KEY_PREFIX, WORKLOAD_TIMEOUT / 1_000_000)}</p>
        {FIELDS.map(({ name, least, most }) => (
          <div key={name} className={styles.field}>
            <label htmlFor={`workload-${name}`}>{messages.fields[name]}</label>
            <input
              id={`workload-${name}`}
              inputMode="numeric"
              autoComplete="off"
              value={textOf(name)}
              aria-invalid={values[name] === undefined}
              aria-describedby={`workload-${name}-range`}
              onChange={({ target }) => setTexts({ ...texts, [name]: target.value })}
            />
            <span id={`workload-${name}-range`} aria-live="polite">
              {(values[name] === undefined ? messages.invalid : messages.range)(least, most)}
            </span>
          </div>
        ))}
        <DialogActions>
          {current !== undefined && <Button onClick={stop}>{messages.stop}</Button>}
          <SubmitButton form={formId}>{current === undefined ? messages.start : messages.apply}</SubmitButton>
        </DialogActions>
      </form>
    </Dialog>
  );
}
