/** The banner with the current scene's task. Hiding it is remembered with the run. */

import { SCENES } from '../../../lessons/index.ts';
import { CloseButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { SCENE } from '../../core/stores/activity.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { CopyLinkButton, usePageUrl } from '../lessons/CopyLinkButton.tsx';
import styles from './SceneTaskBar.module.css';

export function SceneTaskBar({ id }: { readonly id: string }) {
  const messages = useMessages().contentLinks;
  const language = useLanguage();
  const { runs } = useApp();
  const pageUrl = usePageUrl();
  const scene = SCENES.find((each) => each.id === id);
  useTitlePart('activity', scene?.title[language]);
  if (scene === undefined) return undefined;

  return (
    <section className={styles.bar} aria-label={messages.task} data-region="sceneTask">
      <p className={styles.text}>
        <b>{scene.title[language]}</b> <InlineMarkup>{scene.text[language]}</InlineMarkup>
      </p>
      <span className={styles.link}>{pageUrl !== undefined && <CopyLinkButton link={`${pageUrl}?scene=${id}`} />}</span>
      <CloseButton label={messages.hideTask} title={messages.hideTask} onClick={() => runs.getState().setActivity(SCENE)} />
    </section>
  );
}
