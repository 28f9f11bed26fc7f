// Uses every name that docs/scripting.md shows: run in the developer console of `./?seed=7`.
(async () => {
  const SECOND = 1_000_000;
  await etcdscope.whenIdle();
  const { seed, members } = etcdscope.run().scenario;

  const run = etcdscope.open({ scenario: { members: 3, seed: 7 } });
  const roles = () => run.frame().members.map((member) => member.role);
  await run.advanceTo(3 * SECOND);
  const before = roles();
  run.act({ type: 'crash', member: run.frame().members.find((member) => member.role === 'leader').ordinal });
  run.act({ type: 'electionTimeout', members: [2, 3] });
  await run.advanceTo(6 * SECOND);
  await run.verifyReplay();
  const played = { before, after: roles(), journal: run.journal(), traceHash: run.traceHash() };
  const { keys } = await run.query('store', 2 * SECOND, 1, '');
  run.seek(3 * SECOND);
  const sought = roles();
  etcdscope.wake();

  const reopened = etcdscope.open({ scenario: run.scenario, journal: played.journal, openAt: 4 * SECOND });
  await reopened.advanceTo(6 * SECOND);
  const functions = ['play', 'state', 'target', 'checkpointAt', 'recreate', 'dispose'];
  return {
    opened: { seed, members },
    played,
    keys,
    sought,
    reopened: reopened.traceHash(),
    paints: typeof etcdscope.paints(),
    functions: functions.filter((name) => typeof reopened[name] === 'function'),
  };
})();
