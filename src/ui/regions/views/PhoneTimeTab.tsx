/** The time views on a phone, which share its Timeline tab. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { phoneTimeView, TIME_VIEWS } from '../../core/views/viewIds.ts';
import { ViewChoice } from '../panels/PhoneTabs.tsx';
import { LazyView } from './LazyView.tsx';

export function PhoneTimeTab() {
  const { chooseView, tabs } = useMessages().workbench;
  const { dispatch } = useApp().arrangement;
  const shown = useArrangement(({ view }) => phoneTimeView(view));
  return (
    <ViewChoice
      label={chooseView}
      ids={TIME_VIEWS}
      names={tabs}
      chosen={shown}
      onChoose={(region) => dispatch({ type: 'showRegion', region })}
    >
      <LazyView view={shown} />
    </ViewChoice>
  );
}
