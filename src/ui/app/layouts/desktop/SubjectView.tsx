/** A view of the dock in the right column, while a step speaks of it. */
import { CloseButton } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import type { DockView } from '../../../core/views/viewIds.ts';
import { LazyView } from '../../../regions/dock/LazyView.tsx';
import { Area } from '../parts/areas.tsx';
import styles from './SubjectView.module.css';

export function SubjectView({ view }: { readonly view: DockView }) {
  const { panels, workbench } = useMessages();
  const { arrangement } = useApp();
  return (
    <Area region={view} className={styles.view}>
      <header>
        <h2>{workbench.tabs[view]}</h2>
        <CloseButton
          label={panels.close(workbench.tabs[view])}
          onClick={() => arrangement.dispatch({ type: 'set', dockView: undefined })}
        />
      </header>
      <LazyView view={view} />
    </Area>
  );
}
