/** Shows and hides the menus, tabs and playback during a lesson on a phone. */
import { IconButton } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePageState } from '../../../core/hooks.ts';

export function ControlsButton() {
  const { pageState } = useApp();
  const label = useMessages().chrome.allControls;
  const showsControls = usePageState((page) => page.showsControls);
  return (
    <IconButton
      icon="menu"
      kind={showsControls ? undefined : 'quiet'}
      data-action="allControls"
      label={label}
      title={label}
      aria-expanded={showsControls}
      onClick={() => pageState.setState({ showsControls: !showsControls })}
    />
  );
}
