/** The help's list of the keyboard shortcuts that are on, below the checkbox that switches those of a single key off. */
import { useId } from 'react';
import controls from '../../components/controls.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSettings } from '../../core/hooks.ts';
import { SHORTCUTS } from '../../core/keyboard/shortcutTable.ts';
import { areKeysEnabled } from '../../core/keyboard/singleKeyShortcuts.ts';
import styles from './HelpDialog.module.css';

const LISTED_SHORTCUTS = SHORTCUTS.flatMap(({ help }) => (help === undefined ? [] : [help]));

export function ShortcutList() {
  const { help } = useMessages();
  const { setSingleKeyShortcuts } = useApp().settings.getState();
  const hasSingleKeyShortcuts = useSettings((settings) => settings.hasSingleKeyShortcuts);
  const enabled = LISTED_SHORTCUTS.filter(([keys]) => areKeysEnabled({ hasSingleKeyShortcuts }, keys));
  const noteId = useId();
  return (
    <>
      <label className={controls.choice}>
        <input
          type="checkbox"
          aria-describedby={noteId}
          checked={hasSingleKeyShortcuts}
          onChange={(event) => setSingleKeyShortcuts(event.target.checked)}
        />
        {help.singleKeys}
      </label>
      <p id={noteId} className={styles.keysNote}>
        {help.singleKeysNote}
      </p>
      <dl className={styles.keys}>
        {enabled.map(([keys, text]) => (
          <div key={text} className={styles.key}>
            <dt>
              {keys.split(' ').map((key) => (
                <kbd translate="no" key={key}>
                  {key}
                </kbd>
              ))}
            </dt>
            <dd>{help.shortcuts[text]}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
