/** The Rules panel: the rules that have just decided, or all of the Raft paper's Figure 2 with a member's state. */

import { useRef } from 'react';
import { memberName } from '../../../../base/index.ts';
import { explainUse, ruleName } from '../../../../i18n/index.ts';
import { type AnyRule, brokenUse, decidingRules, departuresOf } from '../../../../view/index.ts';
import { IconButton } from '../../../components/Button.tsx';
import { useAnnouncedElement } from '../../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useShownSwitches } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useActivity, useArrangement, useFrame, usePageState, useRun } from '../../../core/hooks.ts';
import { scrollToShow } from '../../../core/rendering/scrollToShow.ts';
import { useAfterLayout } from '../../../core/rendering/useAfterLayout.ts';
import { usePanelMember } from '../shared/MemberSelect.tsx';
import { Panel } from '../shared/Panel.tsx';
import { BugPicker } from './BugPicker.tsx';
import { CommonRules } from './CommonRules.tsx';
import { fitRules } from './fitRules.ts';
import { MemberState } from './MemberState.tsx';
import { RuleList, UsedRules } from './RuleList.tsx';
import styles from './RulesPanel.module.css';
import { useDecision } from './useDecision.ts';

export function RulesPanel() {
  const messages = useMessages();
  const announceStatus = useAnnouncedElement('changed');
  const texts = messages.rules;
  const { scenario } = useRun();
  const unsafe = useShownSwitches(scenario.unsafe);
  const showsDepartures = usePageState((page) => page.showsDepartures);
  const isMaximized = useArrangement((shown) => shown.maximized === 'panel');
  const showsAll = usePageState((page) => page.showsAllRules) || isMaximized;
  const { decision, members, chooseMember, search, goToUse } = useDecision();
  const member = usePanelMember(decision?.member);
  const hasStopped = useFrame((frame) => decision !== undefined && frame.members[decision.member - 1]?.health !== 'up');
  const deciding = decidingRules(decision);
  const current = search?.rule ?? deciding[0];
  const isMystery = useActivity((activity) => activity.type === 'mystery');
  const isRevealed = useActivity((activity) => activity.type === 'mystery' && activity.status !== 'open');
  const inView = (isRevealed && decision && brokenUse(decision)?.rule) || current;
  const body = useRef<HTMLElement>(null);

  function revealRules(box: HTMLElement): void {
    // In Find the bug, any check may be the wrong one.
    fitRules(box, !showsAll && !isMystery);
    // Unless the whole figure is docked, the boxes nearly fit, so they return to their usual place.
    if (isMaximized || !showsAll) box.scrollTop = 0;
    const rule = box.querySelector(`[data-rule="${inView}"]`);
    scrollToShow(rule?.closest('[data-section]'));
    scrollToShow(rule);
  }
  useAfterLayout(body, revealRules, [decision, isMystery, isRevealed, isMaximized, showsAll, showsDepartures, messages]);

  function goToCommonRule(rule: AnyRule): void {
    // The decision will replace the button that has the focus.
    body.current?.focus({ preventScroll: true });
    goToUse(rule, 'any');
  }

  function describeStatus(): string {
    if (search?.status === 'searching') return texts.searching(ruleName(messages, search.rule));
    if (search?.status === 'none') return texts.noUse[search.direction](ruleName(messages, search.rule));
    if (decision === undefined) return texts.hint;
    const names = deciding.filter((rule) => showsAll || rule === current).map((rule) => ruleName(messages, rule));
    const name = memberName(decision.member);
    const summary = texts.decidedBy(hasStopped ? texts.stoppedSince(name) : name, formatClock(decision.at), names);
    return decision.sent === undefined ? summary : texts.whySent(decision.sent.isInFlight, summary);
  }

  const status = describeStatus();
  const use = decision?.uses.find(({ rule }) => rule === current);
  const tools = (
    <>
      {!isMaximized && <Option name="showsAllRules" label={texts.showAll} />}
      {showsAll && <Option name="showsDepartures" label={texts.departures} />}
    </>
  );
  return (
    <Panel panel="rules" tools={tools}>
      <div
        className={styles.status}
        data-shows-all={showsAll || undefined}
        data-has-members={members.length > 1 || undefined}
        data-has-decision={decision !== undefined || undefined}
      >
        {members.length > 1 && (
          <fieldset className={styles.members} aria-label={texts.decidingMembers}>
            {members.map((each) => (
              <button key={each} type="button" aria-pressed={each === decision?.member} onClick={() => chooseMember(each)}>
                {memberName(each)}
              </button>
            ))}
          </fieldset>
        )}
        <p ref={announceStatus} data-rules-status title={status}>
          {status} {decision && use && <span className="visually-hidden">{explainUse(messages, decision.member, use).full}</span>}
        </p>
        {current !== undefined &&
          (['previous', 'next'] as const).map((direction) => {
            const label = texts.goTo[direction](ruleName(messages, current));
            return (
              <IconButton
                key={direction}
                icon={direction}
                label={label}
                title={label}
                onClick={() => goToUse(current, direction)}
              />
            );
          })}
      </div>
      <BugPicker decision={decision} />
      <section ref={body} className={styles.body} aria-label={texts.figure} tabIndex={showsAll ? undefined : 0}>
        {showsAll && (
          <RuleList
            decision={decision}
            departures={showsDepartures ? departuresOf(scenario) : []}
            unsafe={unsafe}
            state={<MemberState member={member} />}
            onChoose={(rule) => goToUse(rule, 'any')}
          />
        )}
        {!showsAll && decision && <UsedRules decision={decision} main={inView} unsafe={unsafe} />}
        {!showsAll && !decision && <CommonRules onChoose={goToCommonRule} />}
      </section>
    </Panel>
  );
}

function Option({ name, label }: { readonly name: 'showsAllRules' | 'showsDepartures'; readonly label: string }) {
  const { pageState } = useApp();
  const isOn = usePageState((page) => page[name]);
  return (
    <label className={styles.switch}>
      <input type="checkbox" checked={isOn} onChange={() => pageState.setState({ [name]: !isOn })} />
      {label}
    </label>
  );
}
