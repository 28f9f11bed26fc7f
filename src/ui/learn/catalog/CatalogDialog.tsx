/** The Learn dialog: the paths, Start or Continue, and then the content of one topic, of the chosen path, My lessons or My homework. */
import { useRef, useState } from 'react';
import { lessonsOf, TOPIC_IDS, type TopicId } from '../../../lessons/index.ts';
import { EXERCISE_KINDS } from '../../../practice/index.ts';
import { Button } from '../../components/Button.tsx';
import { ChunkError } from '../../components/ChunkError.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { perApp } from '../../core/perApp.ts';
import { isInProgress, readProgress } from '../../persistence/courseProgress.ts';
import { storedAssignments } from '../../persistence/storedAssignments.ts';
import { MyLessonList } from '../editor/MyLessonList.tsx';
import { myLessons } from '../editor/myLessons.ts';
import { usePageUrl } from '../lessons/CopyLinkButton.tsx';
import { openLesson } from '../lessons/openLesson.ts';
import { chosenPath, PATH_CHOICES, type PathChoice, pathChoice } from '../lessons/storedPath.ts';
import { openContent } from '../openContent.ts';
import { openPractice } from '../practice/practiceStore.ts';
import styles from './CatalogDialog.module.css';
import { catalogSections } from './catalogSections.ts';
import { nextLesson } from './nextLesson.ts';
import { RowList } from './RowList.tsx';
import { type CatalogContent, contentOfPath, contentOfTopic } from './topics.ts';

const Homework = lazyComponent(
  () => import('../assignments/StoredAssignmentList.tsx').then((m) => m.StoredAssignmentList),
  ChunkError,
);

type CatalogTab = TopicId | 'path' | 'mine' | 'homework';

/** The dialog reopens on the tab that was chosen last. */
const lastChoiceOf = perApp((): { tab?: CatalogTab } => ({}));

export function CatalogDialog({ initialTab }: { readonly initialTab?: 'mine' }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.catalog;
  const { paths, wholeCourse } = texts;
  const language = useLanguage();
  const pageUrl = usePageUrl();
  const [progress] = useState(readProgress);
  const [hasHomework] = useState(() => storedAssignments().some(({ isOwn }) => !isOwn));
  const [hasLessons] = useState(() => myLessons().length > 0);
  const [path, setPath] = useState(chosenPath);
  const [chosenTab, setChosenTab] = useState(initialTab ?? lastChoiceOf(app).tab);
  const startButton = useRef<HTMLButtonElement>(null);

  const { open } = app.overlay.getState();
  const close = () => app.overlay.getState().close('catalog');
  const lessons = lessonsOf(path);
  const next = nextLesson(lessons, progress);
  const doneCount = lessons.filter(({ id }) => progress[id]?.isDone).length;
  const totalMinutes = lessons.reduce((sum, { minutes }) => sum + minutes, 0);
  const tabs = new Map<CatalogTab, { readonly name: string; readonly about?: string; readonly content?: CatalogContent }>(
    TOPIC_IDS.map((id) => [id, { name: texts.topics[id], content: contentOfTopic(id) }]),
  );
  if (path !== undefined) tabs.set('path', { ...paths[path], content: contentOfPath(path) });
  if (hasLessons || initialTab) tabs.set('mine', { name: texts.mine.title, about: texts.mine[hasLessons ? 'about' : 'none'] });
  if (hasHomework) tabs.set('homework', { name: texts.homework });
  const tab = ([chosenTab, 'path', next && TOPIC_IDS[next.chapter - 1]] as const).find((id) => id && tabs.has(id)) ?? TOPIC_IDS[0];
  const shown = tabs.get(tab);

  function showTab(id: CatalogTab): void {
    lastChoiceOf(app).tab = id;
    setChosenTab(id);
  }

  function choosePath(choice: PathChoice): void {
    pathChoice.write(choice);
    setPath(chosenPath());
    showTab('path');
  }

  function start(id: string): void {
    close();
    void openLesson(app, id, { step: 'stored' });
  }

  function openMysteries(): void {
    close();
    void openContent(app, { kind: 'lab', id: 'mystery' });
  }

  return (
    <Dialog title={messages.topbar.learn} size={61.5} isTopAligned initialFocus={startButton} onClose={close}>
      <div className={styles.catalog}>
        <div className={styles.start}>
          <fieldset className={styles.paths} aria-label={texts.path}>
            <span aria-hidden>{texts.path}</span>
            {PATH_CHOICES.map((id) => (
              <button key={id} type="button" data-path={id} aria-pressed={id === (path ?? 'all')} onClick={() => choosePath(id)}>
                {id === 'all' ? wholeCourse : paths[id].name}
              </button>
            ))}
          </fieldset>
          {next && (
            <Button ref={startButton} kind="primary" onClick={() => start(next.id)}>
              {(doneCount > 0 || isInProgress(progress[next.id]) ? texts.continue : texts.start)(next.title[language])}
            </Button>
          )}
          <p aria-live="polite">{texts.summary(doneCount, lessons.length, totalMinutes)}</p>
          <Button className={styles.tutorial} data-item="tutorial" onClick={() => open('tutorial')}>
            {messages.persistence.tutorial}
          </Button>
        </div>
        <nav className={styles.tabs} aria-label={texts.topicList}>
          {[...tabs].map(
            ([id, { name }]) =>
              id !== 'path' && (
                <button key={id} type="button" data-topic={id} aria-pressed={id === tab} onClick={() => showTab(id)}>
                  {name}
                </button>
              ),
          )}
        </nav>
        {/* The key resets the scroll position. */}
        <section key={tab} className={styles.content} aria-label={shown?.name}>
          {tab === TOPIC_IDS[0] && Object.keys(progress).length === 0 && (
            <p>
              <GlossaryText>{messages.help.etcd}</GlossaryText>
            </p>
          )}
          {shown?.about && <p>{shown.about}</p>}
          {tab === 'mine' && <MyLessonList />}
          {tab === 'homework' && <Homework />}
          {shown?.content &&
            catalogSections(app, messages, language, shown.content, progress).map(({ title, about, rows }) => (
              <div key={title}>
                <h3>
                  {title} <small>{about}</small>
                </h3>
                <RowList rows={rows} pageUrl={pageUrl} onClose={close} />
              </div>
            ))}
        </section>
        <footer className={styles.across}>
          <h3>{texts.acrossTopics}</h3>
          <button type="button" data-item="practice" onClick={() => openPractice(app, EXERCISE_KINDS)}>
            {texts.mixed}
          </button>
          {/* A topic would give away the rule that a mystery breaks. */}
          <button type="button" data-item="mystery" onClick={openMysteries}>
            {messages.mystery.title}
          </button>
          <button type="button" data-item="lab" onClick={() => open('lab')}>
            {messages.topbar.labCommand.text}
          </button>
        </footer>
      </div>
    </Dialog>
  );
}
