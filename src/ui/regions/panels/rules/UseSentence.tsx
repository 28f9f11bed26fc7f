/** The full sentence about a use of a rule, with the rule's citation. */
import { explainUse } from '../../../../i18n/index.ts';
import type { RuleUse } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './UseSentence.module.css';

interface UseSentenceProps {
  readonly member: number;
  readonly use: RuleUse;
}

export function UseSentence({ member, use }: UseSentenceProps) {
  const { full, citation } = explainUse(useMessages(), member, use);
  return (
    <>
      {full}{' '}
      <cite className={styles.citation} title={citation.title}>
        {citation.label}
      </cite>
    </>
  );
}
