/** The context from which member and link menu items are built. */
import type { Frame } from '../../../../view/index.ts';
import type { AppActions } from '../../../core/actions/appActions.ts';
import type { useMessages } from '../../../core/appContext.tsx';

export interface MenuContext {
  readonly frame: Frame;
  readonly messages: ReturnType<typeof useMessages>['stage'];
  readonly actions: AppActions;
  /** Called after an item's action, to close the popover. */
  readonly onDone: () => void;
}
