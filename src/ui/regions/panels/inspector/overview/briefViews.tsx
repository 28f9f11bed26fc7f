/** The inspector's views of a link, a partition and a revision, which need only the frame and the journal. */

import { memberName } from '../../../../../base/index.ts';
import { formatAction } from '../../../../../i18n/index.ts';
import {
  describeAction,
  describeMessageFault,
  entriesValue,
  entryOfRevision,
  isCut,
  isLinked,
  islandAbility,
  isWalled,
  type LinkFault,
  linkDelayOf,
  linkFaultsAt,
  linksWithRules,
} from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { usePublishedFrame, useRun } from '../../../../core/hooks.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Code, Field, Fields, InspectLink, LinkButton, Note, Section } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { formatMs, useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { ValueField } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';
import { WhyLink } from '../why/WhyLink.tsx';
import { FlightList } from './Overview.tsx';

export function LinkView({ a, b }: { readonly a: number; readonly b: number }) {
  const texts = useInspectorTexts();
  const messages = useMessages();
  const { stage } = messages;
  const frame = usePublishedFrame((current) => current);
  // The journal lacks a heal that waits for playback to resume.
  const faults = linkFaultsAt(useRun().journal(), frame.time, [[a, b]]).filter(({ action }) =>
    action.type === 'cut' ? !isLinked(frame, a, b) : linkDelayOf(frame, a, b) !== undefined,
  );
  const direction = (from: number, to: number) => {
    const latency = frame.faults.latencies[`${from}>${to}`];
    const state = isCut(frame, from, to)
      ? texts.link.cut
      : latency === undefined
        ? texts.link.open
        : texts.link.slow(formatMs(latency));
    const rules = frame.faults.rules.filter((rule) => linksWithRules([[from, to]], [rule]).length > 0);
    const labels = rules.map((rule) => formatAction(messages, describeMessageFault(rule)).label[0]);
    return <Field name={`${memberName(from)} → ${memberName(to)}`}>{[state, ...labels].join(' · ')}</Field>;
  };
  const walls = frame.walls.filter((wall) => isWalled({ walls: [wall] }, a, b));
  const flights = frame.flights.filter(({ from, to }) => Math.min(from, to) === a && Math.max(from, to) === b);
  return (
    <InspectorView
      title={stage.linkMenu(memberName(a), memberName(b))}
      folds={[{ id: 'messages', title: texts.overview.messages, content: <FlightList flights={flights} /> }]}
    >
      <Fields>
        {direction(a, b)}
        {direction(b, a)}
        {walls.map(({ id, since }) => (
          <Field key={id} name={texts.link.cutBy}>
            <InspectLink item={{ type: 'wall', wall: id }}>{texts.wall.title(formatClock(since))}</InspectLink>
          </Field>
        ))}
      </Fields>
      <Causes question={texts.link.why(faults.some(({ action }) => action.type === 'cut'))} faults={faults} />
    </InspectorView>
  );
}

export function WallView({ wall: id }: { readonly wall: number }) {
  const texts = useInspectorTexts().wall;
  const { stage } = useMessages();
  const frame = usePublishedFrame((current) => current);
  const journal = useRun().journal();
  const wall = frame.walls.find((each) => each.id === id);
  if (wall === undefined) return <InspectorView title={texts.inactive} />;
  const faults = linkFaultsAt(journal, frame.time, wall.links).filter(
    ({ action }) => action.type === 'cut' && action.cause === `wall:${id}`,
  );
  return (
    <InspectorView title={texts.title(formatClock(wall.since))}>
      <Section title={texts.groups}>
        {frame.islands.map((island) => (
          <p key={island.label}>
            {stage.island(
              island.label,
              island.members.map(memberName).join(', '),
              island.reached,
              island.needed,
              islandAbility(frame, island),
            )}
          </p>
        ))}
      </Section>
      <Causes question={texts.why} faults={faults} />
      <Section title={texts.links}>
        <div className={styles.links}>
          {wall.links
            .filter(([a, b]) => a < b)
            .map(([a, b]) => (
              <InspectLink key={`${a}-${b}`} item={{ type: 'link', a, b }}>
                {memberName(a)}–{memberName(b)}
              </InspectLink>
            ))}
        </div>
      </Section>
    </InspectorView>
  );
}

/** The user's actions behind a network fault, as links that move the playhead to them. */
function Causes({ question, faults }: { readonly question: string; readonly faults: readonly LinkFault[] }) {
  const messages = useMessages();
  const texts = useInspectorTexts().event;
  const follow = useFollowCause();
  if (faults.length === 0) return undefined;
  return (
    <Section title={question}>
      <ul>
        {faults.map(({ ref, action }) => {
          const described = describeAction(action);
          return (
            <li key={ref.id}>
              <LinkButton onClick={() => follow({ type: 'event', ref }, ref.at)}>
                <Code>{formatClock(ref.at)}</Code> {texts.kinds.action} · {described && formatAction(messages, described).pending}
              </LinkButton>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

export function RevisionView({ revision }: { readonly revision: number }) {
  const { revision: texts, fields } = useInspectorTexts();
  const origin = entryOfRevision(
    usePublishedFrame((frame) => frame),
    revision,
  );
  return (
    <InspectorView
      title={texts.title(revision)}
      questions={origin && <WhyLink subject={{ type: 'entry', term: origin.term, index: origin.index }} />}
    >
      <p>{texts.definition}</p>
      <Section title={texts.origin}>
        {origin === undefined ? (
          <Note>{texts.unknown}</Note>
        ) : (
          <Fields>
            <ValueField name={fields.entries} value={entriesValue([origin])} />
            <ValueField name={fields.revision} value={{ type: 'revision', value: revision }} />
            {origin.call !== 0 && <ValueField name={fields.request} value={{ type: 'call', value: origin.call }} />}
          </Fields>
        )}
      </Section>
    </InspectorView>
  );
}
