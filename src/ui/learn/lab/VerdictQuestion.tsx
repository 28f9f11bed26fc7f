/** Asks whether a switch is unsafe, stuck or harmless, and gives the reason only after the answer. */

import { type SwitchVerdict, switchVerdictOf, type UnsafeSwitch } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { ChangedLine } from '../../components/unsafe/ChangedLine.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import styles from './LabDialog.module.css';

const VERDICTS: readonly SwitchVerdict[] = ['unsafe', 'stuck', 'harmless'];

export function VerdictQuestion({ name, onShowRun }: { readonly name: UnsafeSwitch; readonly onShowRun: () => void }) {
  const texts = useMessages().lab;
  const announceVerdict = useAnnouncedElement('changed');
  const [answer, setAnswer] = useKeptState<SwitchVerdict | undefined>(`lab.answer ${name}`, undefined);
  const { rule, premise, purpose } = texts.switches[name];
  const verdict = switchVerdictOf(name);
  return (
    <div className={styles.question}>
      <p>{rule}</p>
      <ChangedLine name={name} />
      {premise !== '' && (
        <p>
          <b>{texts.premise}</b>
          {premise}
        </p>
      )}
      <fieldset>
        <legend>{texts.question}</legend>
        {VERDICTS.map((each) => (
          <Button key={each} aria-pressed={answer === each} onClick={() => setAnswer(each)}>
            {texts.verdicts[each]}
          </Button>
        ))}
      </fieldset>
      <p ref={announceVerdict}>
        {answer && (
          <>
            <b>{texts.result(answer === verdict, texts.verdicts[verdict])}</b> {verdict !== 'harmless' && texts.whyNeeded}
            {purpose}
          </>
        )}
      </p>
      {answer && (
        <Button kind="primary" onClick={onShowRun}>
          {verdict === 'harmless' ? texts.watchCost : texts.watchRun}
        </Button>
      )}
    </div>
  );
}
