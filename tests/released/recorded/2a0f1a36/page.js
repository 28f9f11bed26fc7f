// Calls what this release added to `window.etcdscope`: run in the developer console of `./?seed=7`.
(async () => {
  const SECOND = 1_000_000;
  const typeOf = (value) => (Array.isArray(value) ? 'list' : typeof value);
  /** The top-level fields that have a value, as `name type`. */
  const fieldsOf = (value) =>
    Object.entries(value)
      .filter(([, item]) => item !== undefined)
      .map(([name, item]) => `${name} ${typeOf(item)}`)
      .sort();

  await etcdscope.whenIdle();
  const run = etcdscope.open({ scenario: { members: 3, seed: 5, unsafe: ['keep-match-index'] } });
  run.pause();
  await etcdscope.whenIdle();
  run.setSpeed(0.5);
  await run.advanceTo(4 * SECOND);
  await run.verifyReplay();
  const { speed, replayCheck } = run.state();
  return {
    played: { speed, replayCheck, traceHash: run.traceHash() },
    fields: { etcdscope: fieldsOf(etcdscope), run: fieldsOf(run), state: fieldsOf(run.state()) },
  };
})();
