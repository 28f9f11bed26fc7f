/** The first-run hint for cutting a link. It is retired once the user has done it, or after the third visit. */
import { AnimatePresence, m } from 'framer-motion';
import { isOffered } from '../../../core/actions/offeredActions.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useMedia, usePageState, useSettings } from '../../../core/hooks.ts';
import type { FirstRunHintId } from '../../../core/stores/settings.ts';
import type { Point } from '../geometry/primitives.ts';
import styles from './FirstRunHint.module.css';

const MAX_VISITS = 3;

type StageHint = Extract<FirstRunHintId, 'cut'>;

/**
 * The hint to show for the hovered element. Undefined once it is retired, beside the invitation to the introduction, where a
 * challenge forbids it, and on touch screens.
 */
export function useFirstRunHint(at: StageHint | undefined): StageHint | undefined {
  const isPointer = useMedia('(hover: hover)');
  const isNew = useSettings(
    ({ visits, completedHints }) => visits <= MAX_VISITS && at !== undefined && !completedHints.includes(at),
  );
  const isWanted = usePageState((page) => !page.isWelcomeOpen && isOffered('cut', page.challengeActions));
  return isPointer && isNew && isWanted ? at : undefined;
}

/** @param at the point that the hint's arrow touches */
export function FirstRunHint({ hintId, at }: { readonly hintId: StageHint | undefined; readonly at: Point }) {
  const messages = useMessages().stage;
  const { tokens } = useApp();
  return (
    <AnimatePresence>
      {hintId !== undefined && (
        <m.div
          key={hintId}
          className={styles.hint}
          data-first-run-hint={hintId}
          role="tooltip"
          style={{ left: at.x, top: `max(${at.y}px, 4.5em)` }}
          initial={{ opacity: 0, y: -6 }}
          animate={{ opacity: 1, y: 0 }}
          exit={{ opacity: 0 }}
          transition={{ duration: tokens.ms('--dur-hint') / 1000 }}
        >
          <span>{messages.cutHint}</span>
        </m.div>
      )}
    </AnimatePresence>
  );
}
