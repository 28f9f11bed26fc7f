/** The last step of a lesson: its summary, any things to try, and its challenge or else the next lesson. */

import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { ContinueButton } from '../challenge/ContinueButton.tsx';
import { endingActions } from './endingActions.ts';
import { isHandedOver, type LessonState } from './player/lessonState.ts';
import styles from './StepContent.module.css';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function LessonEnd({ current }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const { lesson } = current;
  const { challenge, summary } = lesson;
  const actions = endingActions(current, player);
  // The header has the primary action in place of Next, unless the cluster was handed over.
  const ownActions = isHandedOver(current) ? actions : actions.slice(1);
  return (
    <div className={`${said.current} ${styles.ending}`} data-marked="end" tabIndex={-1}>
      <p className={styles.success}>
        <Icon name="check" /> {messages.ended(localize(language, lesson.title))}
      </p>
      {summary !== undefined && (
        <p className={styles.summary}>
          <InlineMarkup>{localize(language, summary)}</InlineMarkup>
        </p>
      )}
      {lesson.try !== undefined && (
        <div className={styles.thingsToTry}>
          <h2>{messages.thingsToTry}</h2>
          <ol>
            {lesson.try.map((text) => (
              <li key={text.en}>
                <InlineMarkup>{localize(language, text)}</InlineMarkup>
              </li>
            ))}
          </ol>
        </div>
      )}
      {challenge !== undefined && <p className={styles.intro}>{messages.challenge}</p>}
      {ownActions.length > 0 && (
        <div className={styles.actions}>
          {ownActions.map((action) => (
            <ContinueButton key={action.id} next={action} isPrimary={action === actions[0]} />
          ))}
        </div>
      )}
    </div>
  );
}
