/** The buttons for the two ways into the course, at the introduction's ending and at the top of Learn. */
import { ENTRY_PATH_IDS, type PathId } from '../../../lessons/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useTextForm } from '../../core/views/textForm.ts';
import styles from './EntryPaths.module.css';

interface EntryPathsProps {
  readonly chosen?: PathId | undefined;
  readonly heading?: string;
  readonly onChoose: (path: PathId) => void;
}

export function EntryPaths({ chosen, heading, onChoose }: EntryPathsProps) {
  const { paths } = useMessages().catalog;
  return (
    <div className={styles.paths} data-form={useTextForm()}>
      {heading && <p>{heading}</p>}
      {ENTRY_PATH_IDS.map((id) => (
        <button key={id} type="button" data-path={id} aria-current={id === chosen} onClick={() => onChoose(id)}>
          <b>{paths[id].name}</b> <small>{paths[id].about}</small>
        </button>
      ))}
    </div>
  );
}
