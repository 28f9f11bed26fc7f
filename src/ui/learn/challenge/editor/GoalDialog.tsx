/**
 * The goal editor: makes a challenge that starts at the playhead, or changes the current run's, and opens it to be tried or shared.
 */

import { type FormEvent, useEffect, useId, useRef, useState } from 'react';
import { CLUSTER_FUNCTIONS } from '../../../../lessons/index.ts';
import { ACTION_KINDS, type Run } from '../../../../workers/index.ts';
import { Button, SubmitButton } from '../../../components/Button.tsx';
import controls from '../../../components/controls.module.css';
import { Dialog } from '../../../components/Dialog.tsx';
import { DialogActions } from '../../../components/DialogActions.tsx';
import content from '../../../components/dialogContent.module.css';
import { PasswordNote } from '../../../components/PasswordNote.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useLanguage, useRun } from '../../../core/hooks.ts';
import { whenStarted } from '../../../core/stores/runs.ts';
import { openChallenge } from '../openChallenge.ts';
import styles from './GoalDialog.module.css';
import { GoalField } from './GoalField.tsx';
import { draftOf, type GoalDraft, inBothLanguages, newDraft, problemsOf, rulesOf, withGoal, withTemplate } from './goalDraft.ts';
import { type GoalStart, startAtPlayhead, startOfChallenge } from './goalStart.ts';
import { templateOf, templatesFor } from './goalTemplates.ts';

/** The draft is kept when the dialog is closed, for example to move the playhead. */
const drafts = new WeakMap<Run, GoalDraft>();

export function GoalDialog() {
  const app = useApp();
  const messages = useMessages();
  const formId = useId();
  const texts = messages.goalEditor;
  const language = useLanguage();
  const run = useRun();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => run.pause(), [run]);
  const [playhead] = useState(() => startAtPlayhead(run, app.sessions(run), messages));
  const [earlier] = useState(() => startOfChallenge(run));
  const [isMoved, setMoved] = useState(false);
  const start = isMoved || earlier === undefined ? playhead : earlier;
  const [draft, setDraft] = useState(() => {
    const { challenge } = run.state().annotations;
    return drafts.get(run) ?? (challenge === undefined ? newDraft(start) : draftOf(challenge));
  });
  const problems = problemsOf(draft, start);
  const close = () => app.overlay.getState().close('goal');

  function change(part: Partial<GoalDraft>): void {
    const next = { ...draft, ...part };
    drafts.set(run, next);
    setDraft(next);
  }

  /** @returns false if a field has an error, which gets the focus */
  function open(): boolean {
    const invalid = form.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    invalid?.focus();
    if (invalid) return false;
    close();
    openChallenge(app, { ...rulesOf(draft), run: start.run }, { info: { isEdited: true } });
    return true;
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    open();
  }

  async function share(): Promise<void> {
    if (!open()) return;
    await whenStarted(app.runs.getState().run);
    app.overlay.getState().open('share');
  }

  return (
    <Dialog title={texts.title} size="page" onClose={close}>
      <p className={content.intro}>{texts.lead(formatClock(start.run.end))}</p>
      {start.passwords && <PasswordNote exports={[start.passwords]} className={content.intro} />}
      <form id={formId} ref={form} className={styles.form} onSubmit={submit}>
        {earlier !== undefined && earlier.run.end !== playhead.run.end && (
          <label className={`${controls.choice} ${styles.wide}`}>
            <input type="checkbox" checked={isMoved} onChange={({ target }) => setMoved(target.checked)} />
            {texts.moveStart(formatClock(playhead.run.end))}
          </label>
        )}
        <div>
          <TemplateChoice draft={draft} start={start} onChange={change} />
          <GoalField
            label={texts.goal}
            kind="condition"
            value={draft.goal}
            problem={problems.goal}
            onChange={(goal) => change(withGoal(draft, goal))}
          />
          <GoalField
            label={texts.always}
            kind="condition"
            value={draft.always}
            problem={problems.always}
            placeholder="count(n => true) >= 2"
            onChange={(always) => change({ always })}
          />
          <ConditionHelp />
        </div>
        <div>
          <GoalField
            label={texts.task}
            kind="prose"
            value={draft.text[language]}
            problem={problems.text}
            onChange={(text) => change({ text: inBothLanguages(text), hasOwnText: text !== '' })}
          />
          <GoalField
            label={texts.hints}
            kind="prose"
            value={draft.hints[language]}
            problem={problems.hints}
            onChange={(hints) => change({ hints: inBothLanguages(hints) })}
          />
          <GoalField
            label={texts.why}
            kind="prose"
            value={draft.why[language]}
            onChange={(why) => change({ why: inBothLanguages(why) })}
          />
        </div>
        <fieldset className={styles.kinds}>
          <legend>{texts.allowed}</legend>
          {ACTION_KINDS.map((kind) => (
            <label key={kind} className={controls.choice}>
              <input
                type="checkbox"
                checked={draft.allowed.includes(kind)}
                onChange={({ target }) =>
                  change({ allowed: target.checked ? [...draft.allowed, kind] : draft.allowed.filter((other) => other !== kind) })
                }
              />
              {messages.challenge.kinds[kind]}
            </label>
          ))}
        </fieldset>
        <GoalField
          label={texts.limit}
          kind="number"
          value={draft.seconds}
          problem={problems.seconds}
          onChange={(seconds) => change({ seconds })}
        />
        <DialogActions>
          <Button onClick={() => void share()}>{texts.share}</Button>
          <SubmitButton form={formId}>{texts.tryIt}</SubmitButton>
        </DialogActions>
      </form>
    </Dialog>
  );
}

interface TemplateChoiceProps {
  readonly draft: GoalDraft;
  readonly start: GoalStart;
  readonly onChange: (draft: GoalDraft) => void;
}

function TemplateChoice({ draft, start, onChange }: TemplateChoiceProps) {
  const texts = useMessages().goalEditor;
  const ids = templatesFor(start.frame);
  const chosen = draft.template;
  const template = chosen && templateOf(chosen.id);
  const choices = [...(template?.choices(start.frame) ?? [])].sort((a, b) => a - b);
  const choose = (value: string) => {
    const id = ids.find((each) => each === value);
    onChange(id === undefined ? { ...draft, template: undefined } : withTemplate(draft, start, id));
  };
  return (
    <div className={styles.template}>
      <label>
        {texts.template}
        <select value={chosen?.id ?? ''} onChange={({ target }) => choose(target.value)}>
          {ids.map((id) => (
            <option key={id} value={id}>
              {texts.templates[id]}
            </option>
          ))}
          <option value="">{texts.ownCondition}</option>
        </select>
      </label>
      {chosen !== undefined && choices.length > 0 && (
        <label>
          {texts.parameters[chosen.id]}
          <select
            value={chosen.value}
            onChange={({ target }) => onChange(withTemplate(draft, start, chosen.id, Number(target.value)))}
          >
            {choices.map((value) => (
              <option key={value} value={value}>
                {`${template?.prefix ?? ''}${value}`}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}

/** Examples with their meaning, and the names of all functions. */
function ConditionHelp() {
  const texts = useMessages().goalEditor;
  return (
    <details className={styles.help}>
      <summary>{texts.help}</summary>
      <dl>
        {Object.entries(texts.examples).map(([condition, meaning]) => (
          <div key={condition}>
            <dt>
              <code translate="no">{condition}</code>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <p>
        {texts.functions} <code translate="no">{Object.keys(CLUSTER_FUNCTIONS).join(' ')}</code>
      </p>
    </details>
  );
}
