/** The buttons for the two ways into the course and for the article, at the introduction's ending. */
import { ENTRY_PATH_IDS, type PathId } from '../../../lessons/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useTextForm } from '../../core/views/textForm.ts';
import styles from './EntryPaths.module.css';

interface EntryPathsProps {
  /** Leaves out the descriptions. */
  readonly isBrief: boolean;
  readonly onChoose: (path: PathId) => void;
}

export function EntryPaths({ isBrief, onChoose }: EntryPathsProps) {
  const { catalog, lessons, tutorial } = useMessages();
  const { open } = useApp().overlay.getState();
  const { paths } = catalog;
  return (
    <div className={styles.paths} data-form={useTextForm()} data-brief={isBrief || undefined}>
      <p>{lessons.choosePath}</p>
      {ENTRY_PATH_IDS.map((id) => (
        <button key={id} type="button" data-path={id} onClick={() => onChoose(id)}>
          <b>{paths[id].name}</b> <small>{paths[id].about}</small>
        </button>
      ))}
      <button type="button" onClick={() => open('catalog', { initialTab: 'article' })}>
        <b>{tutorial.title}</b> <small>{catalog.article.source}</small>
      </button>
    </div>
  );
}
