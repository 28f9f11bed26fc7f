/** The dialog that the Chaos command opens. */
import { Dialog } from '../../../components/Dialog.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { ChaosControls } from './ChaosControls.tsx';

export function ChaosDialog() {
  const messages = useMessages().chaos;
  const { overlay } = useApp();
  const close = () => overlay.getState().close('chaos');
  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <ChaosControls close={close} />
    </Dialog>
  );
}
