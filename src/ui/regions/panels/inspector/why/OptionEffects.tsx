/** Says where PreVote or CheckQuorum makes the cluster behave unlike Figure 2, and offers to replay the run without them. */
import type { ReactNode } from 'react';
import type { OptionEffect } from '../../../../../view/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { useApp } from '../../../../core/appContext.tsx';
import { useRun } from '../../../../core/hooks.ts';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

export function OptionEffects({ effects }: { readonly effects: readonly OptionEffect[] }): ReactNode {
  const app = useApp();
  const { scenario } = useRun();
  const texts = useWhyTexts();
  const compare = () =>
    import('../../../../session/comparison/compareSettings.ts').then(
      ({ compareSettings }) => compareSettings(app, { ...scenario, preVote: false, checkQuorum: false }),
      () => app.actions.reportChunkError(),
    );
  return (
    <div className={styles.why}>
      {texts.optionEffects(effects).map((text) => (
        <p key={text}>{text}</p>
      ))}
      <Button className={styles.compare} onClick={() => void compare()}>
        {texts.labels.compare}
      </Button>
    </div>
  );
}
