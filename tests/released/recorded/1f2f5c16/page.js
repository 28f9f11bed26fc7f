// Lists the fields of `window.etcdscope` and of a frame in this release: run in the developer console of `./?seed=7`.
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
  const run = etcdscope.open({ scenario: { members: 3, seed: 5 } });
  run.pause();
  await etcdscope.whenIdle();
  await run.advanceTo(4 * SECOND);
  return {
    played: { traceHash: run.traceHash() },
    fields: { etcdscope: fieldsOf(etcdscope), run: fieldsOf(run), state: fieldsOf(run.state()), frame: fieldsOf(run.frame()) },
  };
})();
