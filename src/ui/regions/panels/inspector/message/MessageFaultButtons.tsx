/** Drops, delays or duplicates the inspected message, or drops its other copies. */

import type { MessageDetails } from '../../../../../view/index.ts';
import { useMessageFaults } from '../../../faults/useMessageFaults.ts';
import { LinkButton, Note } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import styles from '../parts/views.module.css';

export function MessageFaultButtons({ message }: { readonly message: MessageDetails }) {
  const texts = useInspectorTexts().message.faults;
  const faults = useMessageFaults(message);
  if (faults.length === 0) return undefined;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset brings a border and a legend of its own
    <div role="group" aria-label={texts.label} className={styles.links}>
      {message.fate.type === 'received' && <Note>{texts.rewinds}</Note>}
      {faults.map(({ id, text, disabledReason, act }) => (
        <LinkButton
          key={id}
          data-cluster-action={id}
          aria-disabled={disabledReason !== undefined}
          title={disabledReason}
          onClick={act}
        >
          {text}
        </LinkButton>
      ))}
    </div>
  );
}
