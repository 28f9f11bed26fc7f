/** The menu that selects which member a panel shows. Defaults to the leader and follows the selection on the stage. */
import { useEffect } from 'react';
import { storeMember } from '../../../../view/index.ts';
import { RoleGlyph, roleName } from '../../console/RoleGlyph.tsx';
import { useStandings } from '../../console/useMemberSummaries.ts';
import { useHouse, useWords } from '../../../core/appContext.tsx';
import { useFrame, usePanels, useSelection } from '../../../core/hooks.ts';
import { Icon } from '../../../components/Icon.tsx';
import { type Choice, Menu } from '../../../components/Menu.tsx';
import styles from './MemberSelect.module.css';

/** Ordinal of the member that panels show. */
export function usePanelMember(): number {
  const chosen = usePanels((state) => state.member);
  return useFrame((frame) => (frame.members[chosen - 1] === undefined ? storeMember(frame) : chosen));
}

export function MemberChoice({ member }: { readonly member: number }) {
  const words = useWords();
  const { panels } = useHouse();
  const chosen = usePanels((state) => state.member);
  const selected = useSelection(({ selected: target }) => (target?.type === 'member' ? target.member : 0));
  useEffect(() => {
    if (selected > 0) panels.getState().showMember(selected);
  }, [selected, panels]);
  const statuses = useStandings();
  const shown = statuses[member - 1];
  if (shown === undefined) return undefined;
  const choices = [
    { id: 'leader', text: words.panels.followLeader, chosen: chosen === 0, choose: () => panels.getState().showMember(0) },
    ...statuses.map(
      (status, at): Choice => ({
        id: status.name,
        text: words.panels.member(status.name, roleName(words, status)),
        chosen: chosen === at + 1,
        choose: () => panels.getState().showMember(at + 1),
      }),
    ),
  ];
  return (
    <Menu
      name="panelMember"
      label={words.panels.whose}
      button={
        <span className={styles.shown} data-member={member}>
          <RoleGlyph standing={shown} />
          <b>{shown.name}</b>
          <span className={styles.role}>{roleName(words, shown)}</span>
          <Icon name="down" />
        </span>
      }
      choices={choices}
    />
  );
}
