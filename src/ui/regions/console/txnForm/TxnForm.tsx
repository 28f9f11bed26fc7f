/** The txn form: compares, success branch and failure branch. It sends nothing itself, but hands the console an etcdctl command. */

import { type ComponentType, type FormEvent, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { memberName } from '../../../../base/index.ts';
import {
  BLANK_COMPARE,
  BLANK_OPERATION,
  commandOfDraft,
  type DraftProblem,
  readSketch,
  type TxnDraft,
} from '../../../../console/index.ts';
import { Button, CloseButton, SubmitButton } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { usePageState, useRun, useStore } from '../../../core/hooks.ts';
import { draftStoreOf, EMPTY_FORM, withBlankRows } from './draftStore.ts';
import { CompareFields, OperationFields, type TxnRowProps } from './rows.tsx';
import styles from './TxnForm.module.css';

export interface TxnFormProps {
  /** Ordinal of the member that the session connects to. */
  readonly member: number;
  /** The session's ETCDCTL_ENDPOINTS, which overrides its member. */
  readonly endpoints: string | undefined;
  readonly onRun: (command: string) => void;
  readonly onClose: () => void;
}

export function TxnForm({ member, endpoints, onRun, onClose }: TxnFormProps) {
  const app = useApp();
  const run = useRun();
  const texts = useMessages().txnForm;
  const store = draftStoreOf(app);
  const { draft: stored, omitted } = useStore(store);
  const draft = withBlankRows(stored);
  const command = commandOfDraft(draft);
  const [problem, setProblem] = useState<DraftProblem | undefined>(undefined);
  const problemId = useId();
  const form = useRef<HTMLFormElement>(null);
  const name = memberName(member);
  const { names, internals } = useDisclosure();

  const request = usePageState((state) => state.txnForm);
  useLayoutEffect(() => {
    // A text field would raise a phone's keyboard although the key can be picked.
    (app.arrangement.getState().isPhone ? form.current : form.current?.querySelector('input'))?.focus();
    const content = readSketch(request?.sketch ?? '');
    if (content === undefined) return;
    store.setState(content);
    setProblem(undefined);
    // Another layout mounts the form again, which must not undo the edits.
    app.pageState.setState({ txnForm: { sketch: '' } });
  }, [app, store, request]);

  const focusField = ({ part, row, field }: DraftProblem): void =>
    form.current?.querySelector<HTMLElement>(`[data-row="${part} ${row}"] [name="${field}"]`)?.focus();

  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (command.ok) {
      store.setState({ omitted: [] });
      onRun(command.value);
    } else {
      flushSync(() => setProblem(command.error));
      focusField(command.error);
    }
  };

  const clear = (): void => {
    store.setState(EMPTY_FORM);
    setProblem(undefined);
  };

  function renderPart<Row>(part: keyof TxnDraft, rows: readonly Row[], blank: Row, Fields: ComponentType<TxnRowProps<Row>>) {
    const title = texts.parts[part];
    const setRows = (next: readonly Row[]): void => {
      store.setState({ draft: { ...draft, [part]: next } });
      setProblem(undefined);
    };
    const add = (): void => {
      flushSync(() => setRows([...rows, blank]));
      focusField({ part, row: rows.length, field: 'key' });
    };
    return (
      <>
        <Button kind="quiet" className={styles.add} aria-label={texts.add(title)} title={texts.add(title)} onClick={add}>
          <b>{title}</b>+
        </Button>
        {[...rows.entries()].map(([at, row]) => (
          <fieldset key={at} className={styles.row} aria-label={`${title} ${at + 1}`} data-row={`${part} ${at}`}>
            <div className={styles.fields}>
              <Fields
                row={row}
                member={names && internals ? member : undefined}
                problemIdOf={(field) =>
                  problem?.part === part && problem.row === at && problem.field === field ? problemId : undefined
                }
                onChange={(changed) => setRows(rows.with(at, changed))}
              />
            </div>
            <CloseButton className={styles.remove} label={texts.remove} onClick={() => setRows(rows.toSpliced(at, 1))} />
          </fieldset>
        ))}
      </>
    );
  }

  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey } = event;
    // A letter on one of the buttons must not trigger a page shortcut.
    if (key === 'Escape' || (key.length === 1 && !ctrlKey && !metaKey)) event.stopPropagation();
    if (key === 'Escape') onClose();
    if (key === 'Enter') skipToEmptyField(event);
  };

  const noteTyping = () => run.setTyping(true);
  return (
    <form
      ref={form}
      className={styles.form}
      aria-label={texts.title}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onSubmit={submit}
      onFocus={noteTyping}
      onChange={noteTyping}
      onPointerDown={noteTyping}
    >
      <div className={styles.parts}>
        {omitted.length > 0 && <p className={styles.omitted}>{texts.omitted(omitted)}</p>}
        {renderPart('compare', draft.compare, BLANK_COMPARE, CompareFields)}
        {renderPart('success', draft.success, BLANK_OPERATION, OperationFields)}
        {renderPart('failure', draft.failure, BLANK_OPERATION, OperationFields)}
      </div>
      <div className={styles.footer}>
        {problem === undefined ? (
          <p className={styles.member}>{texts.sendsTo(endpoints || name)}</p>
        ) : (
          <p id={problemId} role="alert">
            {texts.problems[problem.field]}
          </p>
        )}
        <Button kind="quiet" onClick={clear}>
          {texts.clear}
        </Button>
        <Button onClick={onClose}>{texts.close}</Button>
        <SubmitButton>{texts.run}</SubmitButton>
      </div>
      <div className={styles.preview}>{command.ok && <pre translate="no">{command.value}</pre>}</div>
    </form>
  );
}

/** Enter does not run a half-written txn: it first visits the later empty fields of If and Then. */
function skipToEmptyField(event: KeyboardEvent): void {
  const inputs = [...event.currentTarget.querySelectorAll('input')];
  if (!(event.target instanceof HTMLInputElement)) return;
  const next = inputs.slice(inputs.indexOf(event.target) + 1).find(({ value }) => value === '');
  if (next === undefined || next.closest('[data-row^="failure"]') !== null) return;
  event.preventDefault();
  next.focus();
}
