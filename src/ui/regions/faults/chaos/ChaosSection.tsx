/** The Chaos section of the Faults popup. */
import { chaosMessages } from '../../../../i18n/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { ChaosControls } from './ChaosControls.tsx';

export function ChaosSection({ close }: { readonly close: () => void }) {
  return (
    <>
      <h2>{chaosMessages(useMessages()).title}</h2>
      <ChaosControls close={close} />
    </>
  );
}
