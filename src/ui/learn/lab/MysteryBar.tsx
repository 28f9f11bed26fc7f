/** The banner of *Find the bug*: the task, and afterwards the switch. */

import { ruleName } from '../../../i18n/index.ts';
import { rulesRemovedBy } from '../../../view/index.ts';
import { switchVerdictOf } from '../../../workers/index.ts';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { type MysteryActivity, SCENE } from '../../core/stores/activity.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { openContent } from '../openContent.ts';
import { MYSTERIES } from './mystery/mysteries.ts';

export function MysteryBar({ mystery }: { readonly mystery: MysteryActivity }) {
  const app = useApp();
  const announceTask = useAnnouncedElement();
  const run = useRun();
  const messages = useMessages();
  const texts = messages.mystery;
  useTitlePart('activity', texts.title);
  const { number, status } = mystery;
  const name = MYSTERIES[number - 1];
  if (name === undefined) return undefined;
  const rule = rulesRemovedBy(name)
    .map((each) => ruleName(messages, each))
    .join(', ');
  const open = (id: string) => void openContent(app, { kind: 'lab', id });

  const showRules = () => app.arrangement.dispatch({ type: 'showPanel', panel: 'rules' });

  async function giveUp(): Promise<void> {
    await whenStarted(run);
    const decision = await run.query('firstBrokenDecision', run.live());
    if (app.runs.getState().run !== run) return;
    app.runs.getState().setActivity({ ...mystery, status: 'givenUp' });
    // The user's own branch may not reach the mistake.
    if (decision === undefined) return;
    run.seek(decision.at);
    app.arrangement.dispatch({ type: 'set', panelMember: decision.member, selected: { type: 'event', ref: decision.ref } });
    showRules();
  }

  return (
    <Banner
      aria-label={texts.title}
      data-region="mystery"
      header={<RegionHeading region="task" />}
      buttons={
        <>
          {status === 'open' && <Button onClick={showRules}>{texts.showRules}</Button>}
          {status === 'open' ? (
            <Button onClick={() => void giveUp().catch(app.actions.reportChunkError)}>{texts.giveUp}</Button>
          ) : (
            <Button onClick={() => open(name)}>{texts.replay}</Button>
          )}
          <Button onClick={() => open(`mystery-${(number % MYSTERIES.length) + 1}`)}>{texts.next}</Button>
        </>
      }
      close={status === 'open' ? undefined : { label: texts.close, onClick: () => app.runs.getState().setActivity(SCENE) }}
    >
      <BannerText ref={announceTask}>
        <b>{texts.numbered(number, MYSTERIES.length)}</b>{' '}
        {status === 'open' ? texts.task(switchVerdictOf(name) === 'stuck') : texts[status](name, rule)}
      </BannerText>
    </Banner>
  );
}
