/** The Rules panel: Figure 2 of the Raft paper, with the rule that has just decided and a member's state. */

import { useRef } from 'react';
import { explainUse, ruleName } from '../../../../i18n/index.ts';
import { brokenUse, decidingRules } from '../../../../view/index.ts';
import { IconButton } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useShownSwitches } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useActivity, useArrangement, useFrame, usePageState, useRun } from '../../../core/hooks.ts';
import { useAfterLayout } from '../../../core/rendering/useAfterLayout.ts';
import { useMemberName } from '../inspector/parts/useInspectorTexts.ts';
import { usePanelMember } from '../shared/MemberSelect.tsx';
import { Panel } from '../shared/Panel.tsx';
import { BugPicker } from './BugPicker.tsx';
import { MemberState } from './MemberState.tsx';
import { RuleList } from './RuleList.tsx';
import styles from './RulesPanel.module.css';
import { useDecision } from './useDecision.ts';

export function RulesPanel() {
  const messages = useMessages();
  const texts = messages.rules;
  const { pageState } = useApp();
  const unsafe = useShownSwitches(useRun().scenario.unsafe);
  const nameOf = useMemberName();
  const showsDepartures = usePageState((page) => page.showsDepartures);
  const maximized = useArrangement((shown) => shown.maximized);
  const { decision, members, chooseMember, search, goToUse } = useDecision();
  const member = usePanelMember(decision?.member);
  const hasStopped = useFrame((frame) => decision !== undefined && frame.members[decision.member - 1]?.health !== 'up');
  const deciding = decidingRules(decision);
  const current = search?.rule ?? deciding[0];
  const isRevealed = useActivity((activity) => activity.type === 'mystery' && activity.status !== 'open');
  const inView = (isRevealed && decision && brokenUse(decision)?.rule) || current;
  const body = useRef<HTMLDivElement>(null);

  function revealRules(box: HTMLElement): void {
    // Side by side, the boxes nearly fit, so they return to their usual place.
    if (maximized === 'panel') box.scrollTo({ top: 0 });
    const rule = box.querySelector(`[data-rule="${inView}"]`);
    // That rule's text comes last, so that it is in view even if the rest does not fit.
    const marked = [...box.querySelectorAll('[data-outcome]')].reverse();
    for (const element of [...marked, rule, ...(rule?.querySelectorAll(':scope > button, [data-rule-text]') ?? [])])
      element?.scrollIntoView({ block: 'nearest' });
  }
  useAfterLayout(body, revealRules, [decision, isRevealed, maximized, showsDepartures]);

  function describeStatus(): string {
    if (search?.status === 'searching') return texts.searching(ruleName(messages, search.rule));
    if (search?.status === 'none') return texts.noUse[search.direction](ruleName(messages, search.rule));
    if (decision === undefined) return texts.hint;
    const names = deciding.map((rule) => ruleName(messages, rule));
    const name = nameOf(decision.member);
    const summary = texts.decidedBy(hasStopped ? texts.stoppedSince(name) : name, formatClock(decision.at), names);
    return decision.sent === undefined ? summary : texts.whySent(decision.sent.isInFlight, summary);
  }

  const status = describeStatus();
  const use = decision?.uses.find(({ rule }) => rule === current);
  const departures = (
    <label className={styles.switch}>
      <input
        type="checkbox"
        checked={showsDepartures}
        onChange={({ target }) => pageState.setState({ showsDepartures: target.checked })}
      />
      {texts.departures}
    </label>
  );
  return (
    <Panel panel="rules" tools={departures}>
      <div
        className={styles.status}
        data-has-members={members.length > 1 || undefined}
        data-has-decision={decision !== undefined || undefined}
      >
        {members.length > 1 && (
          <fieldset className={styles.members} aria-label={texts.decidingMembers}>
            {members.map((each) => (
              <button key={each} type="button" aria-pressed={each === decision?.member} onClick={() => chooseMember(each)}>
                {nameOf(each)}
              </button>
            ))}
          </fieldset>
        )}
        <p role="status" title={status}>
          {status}{' '}
          {decision && use && <span className="visually-hidden">{explainUse(messages, decision.member, use, nameOf).full}</span>}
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
      <div ref={body} className={styles.body}>
        <RuleList
          decision={decision}
          showsDepartures={showsDepartures}
          unsafe={unsafe}
          nameOf={nameOf}
          state={<MemberState member={member} />}
          onChoose={(rule) => goToUse(rule, 'any')}
        />
      </div>
    </Panel>
  );
}
