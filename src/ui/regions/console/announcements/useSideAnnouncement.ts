/** Tells a listener which side of a partition has the majority, and on which side a typed command will run. */
import { memberName } from '../../../../base/index.ts';
import { useAnnouncement } from '../../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../../core/appContext.tsx';
import type { Consoles } from '../../../core/consoles/consoleState.ts';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { sideOf } from '../../../core/run/partitionSides.ts';

/** @param isTypingOnSide each side has a console, and a prompt has the focus */
export function useSideAnnouncement({ tabs, sides, active }: Consoles, isTypingOnSide: boolean): void {
  const { announcements, clientName } = useMessages();
  const { roles, explanations } = useDisclosure();
  const text = useFrame((frame) => {
    if (!isTypingOnSide || !roles) return '';
    function placeOf(client: number): string[] {
      const member = tabs.find((tab) => tab.client === client)?.member ?? 0;
      const side = sideOf(frame, member);
      if (side === undefined) return [];
      return [
        announcements.consolePlace(clientName(client), memberName(member), side.label, explanations ? side.hasQuorum : undefined),
      ];
    }
    const others = sides.filter((client) => client !== active).flatMap(placeOf);
    // The console with the focus comes last, because a listener acts on the last thing that was said.
    return [...others.map(announcements.otherConsole), ...placeOf(active).map(announcements.typingIn)].join(' ');
  });
  useAnnouncement(text);
}
