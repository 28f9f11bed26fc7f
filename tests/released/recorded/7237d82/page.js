// Calls every member of `window.etcdscope.run()`: run in the developer console of `./?seed=7`.
(async () => {
  const SECOND = 1_000_000;
  const typeOf = (value) => (Array.isArray(value) ? 'list' : typeof value);
  /** The top-level fields that have a value, as `name type`. */
  const fieldsOf = (value) =>
    Object.entries(value)
      .filter(([, item]) => item !== undefined)
      .map(([name, item]) => `${name} ${typeOf(item)}`)
      .sort();
  const ready = async (run) => {
    while (run.state().phase !== 'ready') await new Promise((resolve) => setTimeout(resolve, 20));
    run.pause();
    await run.whenIdle();
  };

  await ready(etcdscope.run());
  const run = etcdscope.open({ scenario: { members: 3, seed: 5 } });
  run.pause();
  await ready(run);
  const unsubscribe = run.subscribe(() => {});
  const opened = { seed: run.scenario.seed, exampleCalls: run.exampleCalls, openAt: run.openAt, isKept: run.isKept };
  const untouched = { hasActed: run.hasActed(), planned: run.planned() };
  await run.advanceTo(4 * SECOND);

  const crash = { type: 'crash', member: 1 };
  const queued = { accepted: run.act(crash), undone: run.undone(), takenBack: run.takeBack([crash]), left: run.undone() };

  const target = run.target(9);
  let outcome;
  const request = { type: 'put', key: 'a', value: '1', lease: '0000000000000000', prevKv: false, ignoreValue: false, ignoreLease: false };
  target.request({ endpoints: ['n1:2379'], request, timeout: 5 * SECOND }, (reply) => {
    outcome = reply.type;
  });
  await run.advanceTo(5 * SECOND);
  run.act({ type: 'pause', member: 3 });
  run.act({ type: 'slow', links: [[1, 2]], latency: 50_000 });
  await run.advanceTo(5.5 * SECOND);
  run.act({ type: 'resume', member: 3 });
  run.act({ type: 'electionTimeout', members: [3] });
  await run.advanceTo(7 * SECOND);
  await run.prove();
  const end = run.live();
  const played = {
    outcome,
    now: target.now(),
    rows: run.rows(),
    hasActed: run.hasActed(),
    journal: run.journal().map(({ at, action }) => `${at} ${action.type}`),
    traceHash: run.traceHash(),
    meaning: await run.meaningAt(end),
    proof: run.state().proof,
    resumed: run.resume(9, [], () => {}),
  };
  const fields = {
    etcdscope: fieldsOf(etcdscope),
    run: fieldsOf(run),
    target: fieldsOf(target),
    scenario: fieldsOf(run.scenario),
    state: fieldsOf(run.state()),
    frame: fieldsOf(run.frame()),
    member: fieldsOf(run.frame().members[0]),
    told: fieldsOf(run.told()),
    timeline: fieldsOf(run.timeline()),
    memberAt: fieldsOf(await run.memberAt(1, end)),
    storeAt: fieldsOf(await run.storeAt(1, end, '')),
    watchesAt: fieldsOf(await run.watchesAt(end)),
    leasesAt: fieldsOf(await run.leasesAt(end)),
    namesAt: fieldsOf(await run.namesAt(1, end, '')),
    linesAt: fieldsOf(await run.linesAt(1, end, { level: 'info', text: '' })),
    results: fieldsOf({
      beats: run.beats(),
      animate: run.animate(performance.now()),
      digests: await run.digests(),
      digestsAt: await run.digestsAt(end),
      checkpointAt: await run.checkpointAt(end),
      paints: etcdscope.paints(),
    }),
  };

  run.passTime(performance.now());
  run.setPace(0.5);
  run.describe({ ...run.state().about, title: 'Scripted' });
  run.seek(4 * SECOND);
  const sought = { playhead: run.playhead(), pace: run.state().pace, title: run.state().about.title };
  run.step('decision');
  await run.whenIdle();
  run.step('row');
  await run.whenIdle();
  run.stepBack();
  await run.whenIdle();
  run.backToLive();
  run.play();
  const playing = run.state().playing;
  run.pause();
  unsubscribe();
  const again = run.again();
  const repeated = again.scenario.seed;
  again.dispose();
  return { opened, untouched, queued, played, sought, playing, repeated, fields };
})();
