/** The menu that selects the member to which a console session sends its requests. */
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/Menu.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './EndpointMenu.module.css';
import { type MemberSummary, RoleGlyph, roleName } from './RoleGlyph.tsx';

interface EndpointMenuProps {
  readonly standings: readonly MemberSummary[];
  /** Ordinal. */
  readonly member: number;
  readonly onChoose: (member: number) => void;
}

export function EndpointMenu({ standings, member, onChoose }: EndpointMenuProps) {
  const messages = useMessages();
  return (
    <Menu
      name="endpoint"
      label={messages.console.endpoint(standings[member - 1]?.name ?? '')}
      button={<Icon name="down" />}
      buttonClass={styles.opener}
      choices={standings.map((status, index) => ({
        id: status.name,
        icon: <RoleGlyph standing={status} />,
        text: messages.panels.member(status.name, roleName(messages, status)),
        chosen: index + 1 === member,
        choose: () => onChoose(index + 1),
        ...(index === 0 && { heading: messages.console.endpoints }),
      }))}
    />
  );
}
