/** The menu that selects which member a view shows. In a panel it defaults to the leader. */

import { useEffect } from 'react';
import { defaultStoreMember, highestTermLeader } from '../../../../view/index.ts';
import { Icon } from '../../../components/Icon.tsx';
import { Menu, type MenuItem } from '../../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useArrangement, useFrame, useSelection } from '../../../core/hooks.ts';
import { memberTitle, RoleGlyph, roleName } from '../../console/endpoint/RoleGlyph.tsx';
import { useMemberSummaries } from '../../console/endpoint/useMemberSummaries.ts';
import styles from './MemberSelect.module.css';

/** Ordinal of the member that panels show. @param preferred replaces the leader as the default */
export function usePanelMember(preferred?: number): number {
  const chosen = useArrangement((shown) => shown.panelMember);
  return useFrame((frame) =>
    frame.members[chosen - 1] === undefined
      ? (preferred ?? highestTermLeader(frame)?.ordinal ?? defaultStoreMember(frame))
      : chosen,
  );
}

/** Makes the panels show each member that is selected on the stage. */
export function useFollowSelectedMember(): void {
  const { dispatch } = useApp().arrangement;
  const selected = useSelection(({ selected: target }) => (target?.type === 'member' ? target.member : 0));
  useEffect(() => {
    if (selected > 0) dispatch({ type: 'set', panelMember: selected });
  }, [selected, dispatch]);
}

/** @param defaultText the label of the default, if that is not the leader */
export function MemberSelect({ member, defaultText }: { readonly member: number; readonly defaultText?: string }) {
  const { followLeader } = useMessages().panels;
  const { dispatch } = useApp().arrangement;
  const chosen = useArrangement((shown) => shown.panelMember);
  return (
    <MemberMenu
      name="panelMember"
      member={member}
      chosen={chosen}
      defaultText={defaultText ?? followLeader}
      onChoose={(panelMember) => dispatch({ type: 'set', panelMember })}
    />
  );
}

interface MemberMenuProps {
  readonly name: string;
  /** Ordinals of the member that is shown, and of the one that the user chose; 0 = the default. */
  readonly member: number;
  readonly chosen: number;
  readonly defaultText: string;
  readonly onChoose: (member: number) => void;
}

export function MemberMenu({ name, member, chosen, defaultText, onChoose }: MemberMenuProps) {
  const messages = useMessages();
  const { roles } = useDisclosure();
  const statuses = useMemberSummaries();
  const shown = statuses[member - 1];
  if (shown === undefined) return undefined;
  const choices = [
    {
      id: 'default',
      text: defaultText,
      chosen: chosen === 0,
      choose: () => onChoose(0),
    },
    ...statuses.map(
      (status, at): MenuItem => ({
        id: status.name,
        text: memberTitle(messages, status),
        chosen: chosen === at + 1,
        choose: () => onChoose(at + 1),
      }),
    ),
  ];
  return (
    <Menu
      name={name}
      label={messages.panels.memberPicker}
      buttonLabel={`${messages.panels.memberPicker} ${messages.panels.member(shown.name, roleName(messages, shown))}`}
      button={
        <span className={styles.current} data-member={member}>
          <RoleGlyph summary={shown} />
          <b>{shown.name}</b>
          <span className={styles.role}>{roleName(messages, shown)}</span>
          <Icon name="down" />
        </span>
      }
      choices={roles ? choices : choices.slice(1)}
    />
  );
}
