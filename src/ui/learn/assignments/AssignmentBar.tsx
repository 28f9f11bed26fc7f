/** The banner of an open assignment: its title, how many tasks are done, and a button for the task list. */

import styles from '../../components/Banner.module.css';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import type { AssignmentSession } from './assignmentSession.ts';
import { leaveAssignment, useAssignmentSession, useAssignmentState } from './currentAssignment.ts';
import { unfinishedItems } from './progress.ts';

export function AssignmentBar() {
  const session = useAssignmentSession();
  return session && <Bar session={session} />;
}

function Bar({ session }: { readonly session: AssignmentSession }) {
  const app = useApp();
  const texts = useMessages().assignments;
  const { progress, isStored } = useAssignmentState(session);
  const { title, items } = session.assignment;
  useTitlePart('assignment', title || texts.assignment);
  const doneCount = items.length - unfinishedItems(session.assignment, progress).length;
  const announceStatus = useAnnouncedElement('changed');
  return (
    <Banner
      variant="compact"
      header={<RegionHeading region="assignment" />}
      aria-label={texts.assignment}
      data-region="assignment"
      buttons={
        <Button data-action="tasks" onClick={session.showTasks}>
          {texts.tasks}
        </Button>
      }
      close={{ label: texts.leave, onClick: () => (isStored || window.confirm(texts.confirmLeave)) && void leaveAssignment(app) }}
    >
      <BannerText>
        <b className={styles.truncated}>{title || texts.assignment}</b>
        <span ref={announceStatus} className={styles.secondary}>
          {isStored ? texts.doneCount(doneCount, items.length) : texts.notStoredShort}
        </span>
      </BannerText>
    </Banner>
  );
}
