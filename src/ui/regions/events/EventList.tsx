/** The Events tab: the sequence diagram's events as sentences, with filters and a copy button. */
import { memberName } from '../../../base/index.ts';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { copyTextToClipboard } from '../../components/copyToClipboard.ts';
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, useSequenceView } from '../../core/hooks.ts';
import { KindFilter } from '../sequence/KindFilter.tsx';
import styles from './EventList.module.css';
import { EventRows } from './EventRows.tsx';
import { isComplete, matchesAsText } from './eventSearch.ts';
import { useEventSearch } from './useEventSearch.ts';

export function EventList() {
  const texts = useMessages().events.list;
  const announceEmpty = useAnnouncedElement();
  const { sequence, toasts } = useApp();
  const filter = useSequenceView((view) => view.filter);
  const { member, text } = useSequenceView((view) => view.listFilter);
  const memberCount = useFrame((frame) => frame.members.length);
  const { search, current } = useEventSearch({ filter, member, text });
  const count = search.ids.length;
  const isSearching = text !== '' && !isComplete(search);
  const nameOf = (ordinal: number) => (ordinal === 0 ? texts.allMembers : memberName(ordinal));

  async function copy(): Promise<void> {
    const isCopied = await copyTextToClipboard(matchesAsText(search));
    toasts.getState().show({
      text: (messages) => (isCopied ? messages.events.list.copied(count) : messages.events.list.notCopied),
      undo: undefined,
      tone: isCopied ? 'done' : 'refused',
    });
  }

  return (
    <section className={styles.events} data-region="events" aria-label={texts.title}>
      <div className={styles.tools} data-control>
        <KindFilter />
        <Menu
          name="eventMember"
          label={texts.member(nameOf(member))}
          kind="plain"
          button={
            <>
              {nameOf(member)}
              <Icon name="down" />
            </>
          }
          choices={Array.from({ length: memberCount + 1 }, (_, ordinal) => ({
            id: String(ordinal),
            text: nameOf(ordinal),
            chosen: ordinal === member,
            choose: () => sequence.getState().setListFilter({ member: ordinal, text }),
          }))}
        />
        <input
          className={`${controls.field} ${styles.search}`}
          type="search"
          value={text}
          placeholder={texts.findShort}
          aria-label={texts.find}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => sequence.getState().setListFilter({ member, text: event.target.value })}
        />
        <span className={styles.count}>{isSearching ? texts.searching : texts.count(count)}</span>
        <Button title={texts.copyAll} disabled={count === 0 || isSearching} onClick={() => void copy()}>
          {texts.copy}
        </Button>
      </div>
      {count > 0 ? (
        <EventRows search={search} current={current} />
      ) : (
        <p className={styles.empty} ref={announceEmpty}>
          {!isSearching && texts.none}
        </p>
      )}
    </section>
  );
}
