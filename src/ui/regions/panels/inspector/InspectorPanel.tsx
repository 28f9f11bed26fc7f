/** The inspector: shows the view for the selected item, or an overview while nothing is selected. */
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { unreachable } from '../../../../base/index.ts';
import { IconButton } from '../../../components/Button.tsx';
import { announce, joinSentences } from '../../../core/announcer/announcer.ts';
import { plainTextOf } from '../../../core/announcer/useAnnouncement.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useSelection } from '../../../core/hooks.ts';
import type { Selectable } from '../../../core/stores/selection.ts';
import { Panel } from '../shared/Panel.tsx';
import { EntryView } from './entry/EntryView.tsx';
import { EventView } from './event/EventView.tsx';
import styles from './InspectorPanel.module.css';
import { MemberView } from './member/MemberView.tsx';
import { MessageView } from './message/MessageView.tsx';
import { LinkView, RevisionView, WallView } from './overview/briefViews.tsx';
import { Overview } from './overview/Overview.tsx';
import { TitleSlot } from './parts/InspectorView.tsx';
import { useInspectorTexts } from './parts/useInspectorTexts.ts';
import { RequestView } from './request/RequestView.tsx';
import { QuestionView } from './why/QuestionView.tsx';
import { WhyBack } from './why/WhyBack.tsx';

export function InspectorPanel() {
  const texts = useInspectorTexts();
  const { selection } = useApp();
  const { explanations } = useDisclosure();
  const selected = useSelection(({ selected }) => (selected?.type === 'question' && !explanations ? undefined : selected));
  const [titleSlot, setTitleSlot] = useState<HTMLElement | null>(null);
  const heading = (
    <>
      <WhyBack />
      <div ref={setTitleSlot} className={styles.title} />
      {selected !== undefined && (
        <IconButton
          icon="menu"
          label={texts.overview.button}
          title={texts.overview.button}
          kind="quiet"
          onClick={({ currentTarget }) => {
            focusPanel(currentTarget);
            selection.getState().select(undefined);
          }}
        />
      )}
    </>
  );
  return (
    <Panel panel="inspector" heading={heading}>
      {/* The key discards the previous item's query results and scroll position. */}
      <Body key={JSON.stringify(selected)} type={selected?.type} titleSlot={titleSlot}>
        {viewOf(selected)}
      </Body>
    </Panel>
  );
}

function viewOf(item: Selectable | undefined): ReactNode {
  if (item === undefined) return <Overview />;
  switch (item.type) {
    case 'flight':
      return <MessageView flight={item.flight} sentAt={item.sentAt} />;
    case 'member':
      return <MemberView member={item.member} />;
    case 'entry':
      return <EntryView term={item.term} index={item.index} />;
    case 'call':
      return <RequestView call={item.call} />;
    case 'event':
      return <EventView eventRef={item.ref} />;
    case 'revision':
      return <RevisionView revision={item.revision} />;
    case 'link':
      return <LinkView a={item.a} b={item.b} />;
    case 'question':
      return <QuestionView subject={item.subject} askedAt={item.askedAt} opensCauses={item.opensCauses} />;
    case 'wall':
      return <WallView wall={item.wall} />;
    default:
      return unreachable(item);
  }
}

interface BodyProps {
  readonly type: Selectable['type'] | undefined;
  readonly titleSlot: HTMLElement | null;
  readonly children: ReactNode;
}

/** Holds a view. A link in the view replaces it, so the panel takes over the focus. */
function Body({ type, titleSlot, children }: BodyProps) {
  const body = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = body.current;
    return () => {
      const focused = [element, titleSlot].find((part) => part?.contains(document.activeElement));
      if (focused) focusPanel(focused);
    };
  }, [titleSlot]);
  // The view is announced once, when its title has loaded, so that playback does not repeat it.
  useEffect(() => {
    if (titleSlot === null) return;
    const announceView = () => {
      const title = plainTextOf(titleSlot);
      if (title === '') return;
      observer.disconnect();
      const answer = body.current?.querySelector('p[data-why]');
      announce(joinSentences([title, answer ? plainTextOf(answer) : '']));
    };
    const observer = new MutationObserver(announceView);
    observer.observe(titleSlot, { childList: true, subtree: true });
    announceView();
    return () => observer.disconnect();
  }, [titleSlot]);
  return (
    <div ref={body} className={styles.body} data-inspected={type ?? 'nothing'}>
      <TitleSlot value={titleSlot}>{children}</TitleSlot>
    </div>
  );
}

function focusPanel(inside: Element): void {
  inside.closest<HTMLElement>('[data-panel]')?.focus({ preventScroll: true });
}
