/** The dock's views on a phone, which share its Timeline tab. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { DOCK_VIEWS } from '../../core/views/viewIds.ts';
import { ViewChoice } from '../panels/PhoneTabs.tsx';
import { TimelineBar } from '../timeline/TimelineBar.tsx';
import { LazyView } from './LazyView.tsx';

export function PhoneTimeTab() {
  const { dock, tabs } = useMessages().workbench;
  const { dispatch } = useApp().arrangement;
  const shown = useArrangement(({ dockView }) => dockView ?? 'timeline');
  return (
    <ViewChoice
      label={dock}
      ids={DOCK_VIEWS}
      names={tabs}
      chosen={shown}
      onChoose={(tab) => dispatch({ type: 'showDockTab', tab })}
    >
      {shown === 'timeline' ? <TimelineBar form="tall" /> : <LazyView view={shown} />}
    </ViewChoice>
  );
}
