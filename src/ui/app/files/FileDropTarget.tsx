/**
 * Accepts files that are dropped anywhere on the page. Otherwise the browser would navigate to the file and the cluster
 * would be lost.
 */
import { useEffect, useState } from 'react';
import { useApp, useMessages } from '../../core/appContext.tsx';
import styles from './FileDropTarget.module.css';
import { openUserFiles } from './openUserFiles.ts';

export function FileDropTarget() {
  const messages = useMessages().snapshotRestore;
  const app = useApp();
  const [isDragOver, setDragOver] = useState(false);
  useEffect(() => {
    const move = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setDragOver(true);
    };
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setDragOver(false);
    };
    const drop = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setDragOver(false);
      void openUserFiles(app, droppedFiles(event));
    };
    window.addEventListener('dragover', move);
    window.addEventListener('dragleave', leave);
    window.addEventListener('drop', drop);
    return () => {
      window.removeEventListener('dragover', move);
      window.removeEventListener('dragleave', leave);
      window.removeEventListener('drop', drop);
    };
  }, [app]);
  return isDragOver ? (
    <div className={styles.target} data-region="drop">
      <p>{messages.drop}</p>
    </div>
  ) : undefined;
}

/** A folder can be listed only through its entry, which is available only during the event. */
function droppedFiles({ dataTransfer }: DragEvent): readonly (File | FileSystemEntry)[] {
  return [...(dataTransfer?.items ?? [])].flatMap<File | FileSystemEntry>((item) => {
    const entry = item.webkitGetAsEntry();
    return entry?.isDirectory ? entry : (item.getAsFile() ?? []);
  });
}

function hasFiles(event: DragEvent): boolean {
  return event.dataTransfer?.types.includes('Files') === true;
}
