/** The section of the Faults popup that leads to the workload's dialog. */
import { workloadMessages } from '../../../i18n/index.ts';
import controls from '../../components/controls.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';

export function WorkloadSection({ close }: { readonly close: () => void }) {
  const { command, commandNote } = workloadMessages(useMessages());
  const { overlay } = useApp();
  function open(): void {
    close();
    overlay.getState().open('workload');
  }
  return (
    <button type="button" className={controls.button} data-kind="plain" title={commandNote} onClick={open}>
      {command}
    </button>
  );
}
