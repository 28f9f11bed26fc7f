/** Offers the main rules of an election and of a write, while the docked panel has no decision to show. */
import { ruleName } from '../../../../i18n/index.ts';
import type { AnyRule } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './RulesPanel.module.css';

const RULES: readonly AnyRule[] = ['startElection', 'voteUpToDate', 'winElection', 'clientCommand', 'appendNew', 'leaderCommit'];

export function CommonRules({ onChoose }: { readonly onChoose: (rule: AnyRule) => void }) {
  const messages = useMessages();
  return (
    <ul className={styles.common}>
      {RULES.map((rule) => (
        <li key={rule} data-rule={rule}>
          <Button onClick={() => onChoose(rule)}>{ruleName(messages, rule)}</Button>
        </li>
      ))}
    </ul>
  );
}
