/** The dialog that the Chaos command opens. */
import { chaosMessages } from '../../../../i18n/index.ts';
import { Dialog } from '../../../components/Dialog.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { ChaosControls } from './ChaosControls.tsx';

export function ChaosDialog() {
  const messages = chaosMessages(useMessages());
  const { overlay } = useApp();
  const close = () => overlay.getState().close('chaos');
  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <ChaosControls close={close} />
    </Dialog>
  );
}
