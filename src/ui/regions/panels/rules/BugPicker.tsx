/** In *Find the bug*, picks the decision that the Rules panel shows, and says whether it is the bug. */

import { explainPick } from '../../../../i18n/index.ts';
import { brokenUse, type Decision } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useAnnouncedElement } from '../../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useActivity } from '../../../core/hooks.ts';
import { useKeptState } from '../../../core/keptState.ts';
import styles from './RulesPanel.module.css';

export function BugPicker({ decision }: { readonly decision: Decision | undefined }) {
  const { runs } = useApp();
  const announcePick = useAnnouncedElement('changed');
  const messages = useMessages();
  const mystery = useActivity((activity) => (activity.type === 'mystery' ? activity : undefined));
  const [pickedId, setPickedId] = useKeptState<string | undefined>('mystery.pickedId', undefined);
  if (mystery === undefined) return undefined;
  const isOpen = mystery.status === 'open';
  const isBug = decision !== undefined && brokenUse(decision) !== undefined;
  const isExplained = decision !== undefined && (decision.ref.id === pickedId || (isBug && !isOpen));

  const pick = () => {
    setPickedId(decision?.ref.id);
    if (isBug && isOpen) runs.getState().setActivity({ ...mystery, status: 'solved' });
  };

  return (
    <div className={styles.picker}>
      <Button aria-disabled={decision === undefined} onClick={pick}>
        {messages.mystery.pick}
      </Button>
      <p ref={announcePick} data-pick>
        {isExplained && explainPick(messages, decision)}
      </p>
    </div>
  );
}
