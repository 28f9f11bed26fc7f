/** The banner shown during the tutorial: the current row's title and task, its action, and buttons for the previous and the next row. */

import { LESSONS } from '../../../lessons/index.ts';
import styles from '../../components/Banner.module.css';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button, IconButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useLanguage, useOverlay, usePageState } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { tutorialRowOf } from '../../core/stores/activity.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { endTutorial, openRow } from './openRow.ts';
import { RunButton } from './RunButton.tsx';
import { lesson, rowActionsOf } from './rows/row.ts';
import { ROWS } from './rows/table.ts';

/** @param isInExhibit the page's own bar is inert behind an exhibit's dialog, which therefore has a copy */
export function TutorialBar({ isInExhibit = false }: { readonly isInExhibit?: boolean }) {
  const opening = usePageState((page) => page.openingRow);
  const openRowNumber = useActivity(tutorialRowOf);
  const number = opening?.row ?? openRowNumber ?? 0;
  const isOpening = opening !== undefined;
  const isCovered = useOverlay(({ opened }) => opened.exhibit !== undefined) && !isInExhibit;
  const messages = useMessages().tutorial;
  const language = useLanguage();
  const app = useApp();
  const row = ROWS[number - 1];
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  useTitlePart('tutorial', row && messages.title);
  if (row === undefined) return undefined;
  const rowActions = rowActionsOf(row.opens);
  const { commands, exhibit } = rowActions;
  const related = LESSONS.find(({ id }) => id === row.related);
  // The related lesson has replaced the run that the task refers to.
  const isInRelatedLesson = isInLesson && !isOpening && row.opens.type !== 'lesson';
  const restart = () => void openRow(app, number, messages.run(number));
  const navButton = (to: number, label: string, icon: 'previous' | 'next') => (
    <IconButton
      icon={icon}
      data-to={to}
      label={label}
      title={label}
      disabled={to < 1 || to > ROWS.length}
      onClick={() => void openRow(app, to, messages.run(to))}
    />
  );
  return (
    <Banner
      variant="tutorial"
      aria-label={messages.title}
      data-region={isCovered ? undefined : 'tutorial'}
      aria-busy={isOpening}
      inert={isCovered}
      aria-hidden={isCovered || undefined}
      buttons={
        <>
          {navButton(number - 1, messages.previous, 'previous')}
          {navButton(number + 1, messages.next, 'next')}
        </>
      }
      close={{ label: messages.leave, onClick: () => endTutorial(app) }}
    >
      <Button kind="quiet" title={messages.list} onClick={() => app.overlay.getState().open('catalog', { initialTab: 'article' })}>
        {messages.at(number, ROWS.length)}
      </Button>
      <BannerText aria-live="polite">
        <b>{localize(language, row.claim)}</b> {!isInRelatedLesson && <span>{localize(language, row.task)}</span>}{' '}
        {row.correction !== undefined && <span className={styles.secondary}>{localize(language, row.correction)}</span>}{' '}
        {related !== undefined && !isInRelatedLesson && (
          <button
            type="button"
            className={styles.link}
            onClick={() => void openRow(app, number, messages.run(number), lesson(related.id))}
          >
            {messages.lesson(localize(language, related.title))}
          </button>
        )}
      </BannerText>
      {isOpening && <span className={styles.command}>{messages.opening}</span>}
      {commands !== undefined && !isOpening && !isInRelatedLesson && <RunButton rowActions={rowActions} onRestart={restart} />}
      {!isOpening && !isInExhibit && (isInRelatedLesson || exhibit !== undefined) && (
        <span className={styles.command}>
          <Button
            onClick={() =>
              isInRelatedLesson || exhibit === undefined ? restart() : app.overlay.getState().open('exhibit', { exhibit })
            }
          >
            {isInRelatedLesson ? messages.back : messages.reopen}
          </Button>
        </span>
      )}
    </Banner>
  );
}
