/** The dialog that lists the course by chapter, or one path through it, with the user's progress. */
import { Fragment, useState } from 'react';
import { helpMessages, labMessages, lessonMessages } from '../../../i18n/index.ts';
import { CHAPTERS, DRILLS, type LessonSummary, lessonNumber, lessonsOf, PATHS } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHeader } from '../../components/DialogHeader.tsx';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import type { ContentLink } from '../../core/stores/overlay.ts';
import { readProgress } from '../../persistence/courseProgress.ts';
import { CopyLinkButton, usePageUrl } from '../lessons/CopyLinkButton.tsx';
import { openLesson } from '../lessons/openLesson.ts';
import { PATH_CHOICES, type PathChoice, readPathChoice, savePathChoice } from '../lessons/storedPath.ts';
import styles from './LessonListDialog.module.css';

export function LessonListDialog() {
  const all = useMessages();
  const messages = lessonMessages(all);
  const language = useLanguage();
  const app = useApp();
  const [progress] = useState(readProgress);
  const [choice, setChoice] = useState<PathChoice>(() => readPathChoice() ?? 'all');
  const pageUrl = usePageUrl();
  const close = () => app.overlay.getState().close('lessons');
  const path = choice === 'all' ? undefined : choice;
  const lessons = lessonsOf(path);
  const open = lessons.filter(({ id }) => progress[id]?.isDone !== true);
  const drills = path === undefined || PATHS[path].hasDrills ? DRILLS : [];
  const switches = path === undefined ? [] : PATHS[path].switches;

  const lessonRow = ({ id, title, minutes }: LessonSummary) => {
    const { step = 0, isDone = false, isMet = false } = progress[id] ?? {};
    const isStarted = !isDone && step > 0;
    const start = (from: number) => {
      close();
      void openLesson(app, id, { step: from });
    };
    return (
      <Row
        key={id}
        link={{ kind: 'lesson', id }}
        pageUrl={pageUrl}
        number={lessonNumber(id)}
        title={title[language]}
        notes={[
          messages.minutes(minutes),
          isDone && messages.isDone,
          isMet && messages.challengeSolved,
          isStarted && messages.inProgress,
        ]}
        isNext={id === open[0]?.id}
        onOpen={() => start(isStarted ? step : 0)}
        onRestart={isStarted ? () => start(0) : undefined}
      />
    );
  };
  const linkRow = (link: ContentLink, title: string, notes: RowProps['notes']) => {
    const onOpen = () => {
      close();
      void import('../openContent.ts').then(({ openContent }) => openContent(app, link), app.actions.reportChunkError);
    };
    return <Row key={link.id} link={link} pageUrl={pageUrl} title={title} notes={notes} onOpen={onOpen} />;
  };
  const sections = [
    ...(path === undefined
      ? CHAPTERS.map((title, i) => ({
          title: messages.chapter(i + 1, title[language]),
          rows: lessons.filter(({ chapter }) => chapter === i + 1).map(lessonRow),
        }))
      : [{ title: messages.paths[path].about, rows: lessons.map(lessonRow) }]),
    {
      title: messages.drills,
      rows: drills.map(({ id, title, minutes }) =>
        linkRow({ kind: 'drill', id }, title[language], [
          messages.minutes(minutes),
          progress[id]?.isMet === true && messages.isDone,
        ]),
      ),
    },
    { title: messages.switches, rows: switches.map((id) => linkRow({ kind: 'lab', id }, labMessages(all).switches[id].title, [])) },
  ].filter(({ rows }) => rows.length > 0);

  return (
    <Dialog labelledBy="lessons-title" size="page" onClose={close}>
      <DialogHeader id="lessons-title" title={messages.list} close={messages.close} onClose={close} />
      {Object.keys(progress).length === 0 && (
        <p className={styles.intro}>
          <GlossaryText>{helpMessages(all).etcd}</GlossaryText>
        </p>
      )}
      <p className={styles.intro}>{messages.lead}</p>
      <fieldset className={styles.paths} aria-label={messages.path}>
        {PATH_CHOICES.map((each) => (
          <Button
            key={each}
            kind={each === choice ? 'primary' : undefined}
            data-path={each}
            aria-pressed={each === choice}
            onClick={() => {
              savePathChoice(each);
              setChoice(each);
            }}
          >
            {each === 'all' ? messages.wholeCourse : messages.paths[each].name}
          </Button>
        ))}
      </fieldset>
      <div className={styles.summary}>
        <p aria-live="polite">
          {messages.summary(
            lessons.length - open.length,
            lessons.length,
            lessons.reduce((sum, { minutes }) => sum + minutes, 0),
          )}
        </p>
        {!app.runs.getState().isInAssignment && (
          <Button kind="quiet" data-action="class" onClick={() => app.overlay.getState().open('startClass')}>
            {messages.classMode}
          </Button>
        )}
      </div>
      {sections.map(({ title, rows }) => (
        <Fragment key={title}>
          <h3 className={styles.chapter}>{title}</h3>
          <ol className={styles.list}>{rows}</ol>
        </Fragment>
      ))}
    </Dialog>
  );
}

interface RowProps {
  readonly link: ContentLink;
  readonly pageUrl: string | undefined;
  readonly number?: number;
  readonly title: string;
  readonly notes: readonly (string | false)[];
  /** The first lesson that the user has not completed. */
  readonly isNext?: boolean;
  readonly onOpen: () => void;
  readonly onRestart?: (() => void) | undefined;
}

function Row({ link: { kind, id }, pageUrl, number, title, notes, isNext, onOpen, onRestart }: RowProps) {
  const messages = lessonMessages(useMessages());
  return (
    <li>
      <button type="button" className={styles.lesson} {...{ [`data-${kind}`]: id }} data-next={isNext} onClick={onOpen}>
        <b className={styles.number}>{number}</b>
        <span className={styles.title}>{title}</span>
        <span className={styles.details}>{notes.filter(Boolean).join(' · ')}</span>
      </button>
      <span className={styles.link}>{pageUrl !== undefined && <CopyLinkButton link={`${pageUrl}?${kind}=${id}`} />}</span>
      {onRestart && (
        <button type="button" className={styles.restart} data-again={id} onClick={onRestart}>
          {messages.startOver}
        </button>
      )}
    </li>
  );
}
