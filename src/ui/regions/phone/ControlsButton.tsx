/** Shows and hides the menus, tabs and playback during a lesson on a phone. */
import { IconButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useMedia, usePageState } from '../../core/hooks.ts';
import { useHasInspector } from '../../core/inspectorContext.ts';

export function ControlsButton() {
  const { pageState } = useApp();
  const label = useMessages().chrome.allControls;
  const showsControls = usePageState((page) => page.showsControls);
  const isFullLayout = useHasInspector();
  if (!useMedia(PHONE) || !isFullLayout) return undefined;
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
