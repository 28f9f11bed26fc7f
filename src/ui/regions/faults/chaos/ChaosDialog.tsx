/** The dialog that the Chaos command opens. */
import { chaosMessages } from '../../../../i18n/index.ts';
import { Dialog } from '../../../components/Dialog.tsx';
import { DialogHeader } from '../../../components/DialogHeader.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { ChaosControls } from './ChaosControls.tsx';

export function ChaosDialog() {
  const messages = chaosMessages(useMessages());
  const { overlay } = useApp();
  const close = () => overlay.getState().close('chaos');
  return (
    <Dialog labelledBy="chaos-title" size="text" onClose={close}>
      <DialogHeader id="chaos-title" title={messages.title} close={messages.close} onClose={close} />
      <ChaosControls close={close} />
    </Dialog>
  );
}
