/** Says where PreVote or CheckQuorum makes the cluster behave unlike Figure 2, and offers to replay the run without them. */
import { type ReactNode, useId } from 'react';
import type { OptionEffect } from '../../../../../view/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { useApp } from '../../../../core/appContext.tsx';
import { useRun } from '../../../../core/hooks.ts';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

interface OptionEffectsProps {
  readonly effects: readonly OptionEffect[];
  readonly isNested?: boolean;
}

export function OptionEffects({ effects, isNested = false }: OptionEffectsProps): ReactNode {
  const app = useApp();
  const { scenario } = useRun();
  const texts = useWhyTexts();
  const headingId = useId();
  if (effects.length === 0) return null;
  const compare = () =>
    import('../../../../session/comparison/compareSettings.ts').then(
      ({ compareSettings }) => compareSettings(app, { ...scenario, preVote: false, checkQuorum: false }),
      () => app.actions.reportChunkError(),
    );
  const Heading = isNested ? 'h5' : 'h4';
  return (
    <section className={isNested ? styles.nested : styles.why} aria-labelledby={headingId}>
      <Heading id={headingId}>{texts.labels.unlikePaper}</Heading>
      {texts.optionEffects(effects).map((text) => (
        <p key={text}>{text}</p>
      ))}
      <Button className={styles.compare} onClick={() => void compare()}>
        {texts.labels.compare}
      </Button>
    </section>
  );
}
