/**
 * The banner with the current scene's task, which watches for its endings even while hidden. Hiding it is remembered with the run.
 */

import { useEffect } from 'react';
import { loadScene, SCENES } from '../../../lessons/index.ts';
import styles from '../../components/Banner.module.css';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { joinSentences } from '../../core/announcer/announcer.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { CopyLinkButton, usePageUrl } from '../lessons/CopyLinkButton.tsx';
import { captionEndings } from './captionEndings.ts';

export function SceneTaskBar({ id, isHidden }: { readonly id: string; readonly isHidden: boolean }) {
  const messages = useMessages().contentLinks;
  const language = useLanguage();
  const app = useApp();
  const pageUrl = usePageUrl();
  const scene = SCENES.find((each) => each.id === id);
  useTitlePart('activity', scene?.title[language]);
  useEffect(() => {
    if (scene?.endings === undefined) return undefined;
    const watching = loadScene(scene.id).then(
      (start) => captionEndings(app, scene, start),
      () => void app.actions.reportChunkError(),
    );
    return () => void watching.then((stop) => stop?.());
  }, [app, scene]);
  useAnnouncement(!isHidden && scene && joinSentences([scene.title[language], stripMarkup(scene.text[language])]));
  if (scene === undefined || isHidden) return undefined;

  return (
    <Banner
      aria-label={messages.task}
      data-region="sceneTask"
      header={<RegionHeading region="task" />}
      buttons={
        <span className={styles.wideOnly}>{pageUrl !== undefined && <CopyLinkButton link={`${pageUrl}?scene=${id}`} />}</span>
      }
      close={{
        label: messages.hideTask,
        onClick: () => app.runs.getState().setActivity({ type: 'scene', task: id, isTaskHidden: true }),
      }}
    >
      <BannerText>
        <b>{scene.title[language]}</b> <InlineMarkup>{scene.text[language]}</InlineMarkup>
      </BannerText>
    </Banner>
  );
}
