/** The headline's large line and its small line. */
import { m } from 'framer-motion';
import { type CSSProperties, type Ref, useRef } from 'react';
import { estimateTextWidth } from '../../../base/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { Words } from '../../components/Words.tsx';
import { useRun } from '../../core/hooks.ts';
import type { StageToolState } from '../../core/stores/stageTool.ts';
import styles from './Headline.module.css';
import type { HeadlineStatus } from './useStatus.ts';

/** The start of the fade-in. It is already readable, in case the animation chunk fails to load. */
const FADE_FROM = { opacity: 0.3 };

/** A change of leadership fades in. Activity changes at once, because the stage already animates its cause. */
export function LargeLine({ status, ref }: { readonly status: HeadlineStatus; readonly ref: Ref<HTMLHeadingElement> }) {
  const run = useRun();
  const leadership = JSON.stringify(status.explanation?.leaderStatus);
  const firstLeadership = useRef<string>(undefined);
  firstLeadership.current ??= leadership;
  const fades = leadership !== firstLeadership.current && status.explanation !== undefined && !run.state().isScrubbing;
  return (
    // The heading keeps its element, because a screen reader caches the page's headings.
    <h2 ref={ref} className={styles.statement}>
      <m.span
        key={leadership}
        initial={fades && FADE_FROM}
        animate={{ opacity: 1 }}
        transition={{ duration: 0.18, ease: 'easeOut' }}
      >
        <Sentence text={status.statement} userTexts={status.userTexts} />
      </m.span>
    </h2>
  );
}

interface SmallLineProps {
  readonly text: string;
  readonly status: HeadlineStatus;
  /** Unless it is `none`, the text is the hint of that tool. */
  readonly mode: StageToolState['mode'];
}

export function SmallLine({ text, status, mode }: SmallLineProps) {
  return (
    <p
      style={{ '--letters': estimateTextWidth(text) } as CSSProperties} // the type omits custom properties
      className={styles.reason}
      data-mode={mode}
    >
      {mode === 'none' ? (
        <Sentence text={text} userTexts={status.userTexts} />
      ) : (
        <span>
          <Words>{text}</Words>
        </span>
      )}
    </p>
  );
}

/** A short term in parentheses is kept on one line. */
const PARENTHESIS = /(（[^（）]{1,10}）)/;

function Sentence({ text, userTexts = [] }: { readonly text: string; readonly userTexts: readonly string[] | undefined }) {
  return text.split(PARENTHESIS).map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
    <span key={i} className={i % 2 === 1 ? styles.unbroken : undefined}>
      <GlossaryText userTexts={userTexts.flatMap((own) => own.split(PARENTHESIS))}>{part}</GlossaryText>
    </span>
  ));
}
