/** Offers to update the page beside an error about a link or file from a newer version. Renders nothing for other errors. */
import { useState } from 'react';
import { updatePage } from '../core/actions/updatePage.ts';
import { useMessages } from '../core/appContext.tsx';
import { thisCopy } from '../core/hosting/thisCopy.ts';
import { Button } from './Button.tsx';
import styles from './dialogContent.module.css';

export function UpdatePrompt({ errors }: { readonly errors: readonly { readonly code: string }[] }) {
  const messages = useMessages();
  const texts = messages.runReadErrors;
  const [isUpdating, setUpdating] = useState(false);
  if (!thisCopy().isSite || !errors.some(({ code }) => code === 'newer' || code === 'newerGenerator')) return null;

  async function update(): Promise<void> {
    if (isUpdating) return;
    setUpdating(true);
    await updatePage();
    setUpdating(false); // the user may cancel the reload
  }

  return (
    <div>
      <p className={styles.intro}>{texts.updateNote}</p>
      <p className={styles.intro}>
        <Button aria-disabled={isUpdating} onClick={() => void update()}>
          {isUpdating ? texts.updating : messages.persistence.update}
        </Button>
      </p>
    </div>
  );
}
