/** The Learn dialog. Its one navigation lists the paths, the article, practice, all lessons, My lessons and My homework. */
import { useRef, useState } from 'react';
import { PATH_IDS } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { ChunkError } from '../../components/ChunkError.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import { readProgress } from '../../persistence/courseProgress.ts';
import { storedAssignments } from '../../persistence/storedAssignments.ts';
import { MyLessonList } from '../editor/MyLessonList.tsx';
import { myLessons } from '../editor/myLessons.ts';
import { usePageUrl } from '../lessons/CopyLinkButton.tsx';
import { pathInLearn } from '../lessons/storedPath.ts';
import { articlePage } from './articlePage.ts';
import styles from './CatalogDialog.module.css';
import { type CatalogPage, lessonsPage } from './catalogPages.ts';
import { PracticeGroupList } from './PracticeGroupList.tsx';
import { practiceGroups } from './practiceGroups.ts';
import { RowList } from './RowList.tsx';

const Homework = lazyComponent(
  () => import('../assignments/StoredAssignmentList.tsx').then((m) => m.StoredAssignmentList),
  ChunkError,
);

export function CatalogDialog({ initialTab }: OverlayProps['catalog']) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.catalog;
  const pageUrl = usePageUrl();
  const [progress] = useState(readProgress);
  const [hasHomework] = useState(() => storedAssignments().some(({ isOwn }) => !isOwn));
  const [hasLessons] = useState(() => myLessons().length > 0);
  const [tab, setTab] = useState<string>(initialTab ?? pathInLearn() ?? 'all');
  const [search, setSearch] = useState('');
  const nextButton = useRef<HTMLButtonElement>(null);
  const currentTab = useRef<HTMLButtonElement>(null);

  const context = { app, messages, language: useLanguage(), progress };
  const pages = new Map<string, CatalogPage>(PATH_IDS.map((id) => [id, lessonsPage(context, id)]))
    .set('article', articlePage(context, search))
    .set('practice', texts.practice)
    .set('all', lessonsPage(context));
  if (hasLessons || initialTab === 'mine')
    pages.set('mine', { name: texts.mine.title, about: texts.mine[hasLessons ? 'about' : 'none'] });
  if (hasHomework) pages.set('homework', { name: texts.homework });
  const { name, about, summary, next, sections = [] } = pages.get(tab) ?? {};
  const [initialFocus] = useState(next ? nextButton : currentTab);
  const close = () => app.overlay.getState().close('catalog');

  function openItem(item: CatalogPage['next']): void {
    if (item === undefined) return;
    close();
    item.open();
  }

  return (
    <Dialog title={messages.topbar.learn} size={61.5} isTopAligned initialFocus={initialFocus} onClose={close}>
      <div className={styles.catalog}>
        <nav className={styles.tabs} aria-label={messages.topbar.learn}>
          <small>{texts.path}</small>
          {[...pages].map(([id, page]) => (
            <button
              key={id}
              ref={id === tab ? currentTab : undefined}
              type="button"
              data-section={id}
              aria-pressed={id === tab}
              onClick={() => setTab(id)}
            >
              {page.name} {id === 'article' && <small>{texts.article.source}</small>}
            </button>
          ))}
        </nav>
        {/* The key resets the scroll position. */}
        <section key={tab} className={styles.content} aria-label={name}>
          <header className={styles.start}>
            <p>
              {about} <small>{summary}</small>
            </p>
            {next && (
              <Button ref={nextButton} kind="primary" onClick={() => openItem(next)}>
                {next.title}
              </Button>
            )}
            {tab === 'article' && (
              <form action={() => openItem(search.trim() === '' ? undefined : sections[0]?.rows[0])}>
                <input
                  type="search"
                  aria-label={texts.article.search}
                  placeholder={texts.article.search}
                  value={search}
                  onChange={({ target }) => setSearch(target.value)}
                />
                <p role="status">{sections.length === 0 && texts.article.noMatches}</p>
              </form>
            )}
          </header>
          {tab === 'practice' &&
            practiceGroups(context).map((group) => (
              <PracticeGroupList key={group.title} group={group} pageUrl={pageUrl} onClose={close} />
            ))}
          {tab === 'mine' && <MyLessonList />}
          {tab === 'homework' && <Homework />}
          {sections.map((section) => (
            <details key={section.title} open>
              <summary>
                {section.title} <small className={styles.about}>{section.about}</small>
              </summary>
              <RowList rows={section.rows} pageUrl={pageUrl} onClose={close} />
            </details>
          ))}
        </section>
      </div>
    </Dialog>
  );
}
