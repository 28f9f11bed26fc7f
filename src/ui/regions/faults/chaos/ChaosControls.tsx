/** Starts and stops Chaos, in the Faults popup and in its dialog. After Stop it offers to heal the faults that remain. */
import { type FormEvent, useId, useRef, useState } from 'react';
import { Button } from '../../../components/Button.tsx';
import controls from '../../../components/controls.module.css';
import { useAnnouncedElement } from '../../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { parseWholeNumber } from '../../../core/format/parseWholeNumber.ts';
import { useFrame, usePublishedFrame, useRun, useRunState } from '../../../core/hooks.ts';
import styles from './ChaosControls.module.css';
import { repairsOf, startChaos } from './startChaos.ts';

const FIELDS = [
  { name: 'seed', least: 0, most: 2 ** 32 - 1 },
  { name: 'duration', least: 1, most: 600 },
] as const;

export function ChaosControls({ close }: { readonly close: () => void }) {
  const messages = useMessages().chaos;
  const announceEnd = useAnnouncedElement('changed');
  const app = useApp();
  const run = useRun();
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  const until = useRunState(({ scheduledUntil }) => scheduledUntil);
  const secondsLeft = usePublishedFrame(() => Math.ceil(((run.state().scheduledUntil ?? 0) - run.live()) / 1_000_000));
  const canHeal = useFrame((frame) => repairsOf(frame).length > 0);
  const [wasStopped, setWasStopped] = useState(false);
  const [texts, setTexts] = useState({ seed: '1', duration: '30' });
  const [seed, duration] = FIELDS.map(({ name, least, most }) => parseWholeNumber(texts[name], least, most));
  const values = { seed, duration };
  const invalid = FIELDS.find(({ name }) => values[name] === undefined);

  function submit(event: FormEvent): void {
    event.preventDefault();
    if (until !== undefined) {
      run.schedule([]);
      run.backToLive();
      setWasStopped(true);
    } else if (seed === undefined || duration === undefined) {
      form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    } else {
      close();
      app.actions.scheduleFaults(
        (target) => {
          const clients = app.sessions(target)?.tabs.map(({ client }) => client) ?? [];
          if (!startChaos(target, { seed, duration }, clients)) return false;
          target.play();
          app.scheduler.wake();
          return true;
        },
        (all) => all.chaos.started(seed, duration),
      );
    }
  }

  function heal(): void {
    const [first, ...others] = repairsOf(run.frame());
    close();
    if (first !== undefined) app.actions.inject(first, ...others);
  }

  return (
    <form ref={form} className={styles.form} data-invalid={invalid !== undefined || undefined} onSubmit={submit}>
      <p id={id}>
        {invalid === undefined
          ? messages.description
          : messages.invalid(messages.fields[invalid.name], invalid.least, invalid.most)}
      </p>
      <div className={styles.row}>
        {until !== undefined && <span>{messages.running(Math.max(1, secondsLeft))}</span>}
        {until === undefined &&
          FIELDS.map(({ name }) => (
            <label key={name}>
              {messages.fields[name]}
              <input
                inputMode="numeric"
                autoComplete="off"
                value={texts[name]}
                aria-invalid={values[name] === undefined}
                aria-describedby={id}
                onChange={({ target }) => setTexts({ ...texts, [name]: target.value })}
              />
            </label>
          ))}
        <button type="submit" className={controls.button} data-kind="plain">
          {until === undefined ? messages.start : messages.stop}
        </button>
      </div>
      <div className={styles.row} ref={announceEnd}>
        {wasStopped && <span>{canHeal ? messages.faultsRemain : messages.stopped}</span>}
        {wasStopped && canHeal && (
          <Button kind="primary" onClick={heal}>
            {messages.heal}
          </Button>
        )}
      </div>
    </form>
  );
}
