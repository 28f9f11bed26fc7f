/** The menu that shows and hides kinds of events, in the diagram and in the event list. */
import { SEQUENCE_KINDS, type SequenceKind } from '../../../view/index.ts';
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSequenceView } from '../../core/hooks.ts';

export function KindFilter() {
  const texts = useMessages().sequence;
  const { sequence } = useApp();
  const { hidden } = useSequenceView((view) => view.filter);
  const headings: Partial<Record<SequenceKind, string>> = { client: texts.filter.messages, role: texts.filter.others };
  const shown = texts.filter.button(SEQUENCE_KINDS.length - hidden.length, SEQUENCE_KINDS.length);
  return (
    <Menu
      name="sequenceKinds"
      label={texts.filter.label(shown)}
      kind="plain"
      align="end"
      staysOpen
      button={
        <>
          {shown}
          <Icon name="down" />
        </>
      }
      choices={SEQUENCE_KINDS.map((kind) => ({
        id: kind,
        text: texts.kinds[kind],
        ...(headings[kind] !== undefined && { heading: headings[kind] }),
        chosen: !hidden.includes(kind),
        isToggle: true,
        choose: () => sequence.getState().toggleKind(kind),
      }))}
    />
  );
}
