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
  const run = etcdscope.open({ scenario: { members: 3, seed: 5, unsafe: ['no-fsync'] } });
  run.pause();
  await etcdscope.whenIdle();
  await run.advanceTo(4 * SECOND);
  const request = { type: 'put', key: 'a', value: '1', lease: '0000000000000000', prevKv: false, ignoreValue: false, ignoreLease: false };
  run.target(9).request({ endpoints: ['n1:2379'], request, timeout: 5 * SECOND }, () => {});
  await run.advanceTo(5 * SECOND);
  const queued = { accepted: run.actAll([{ type: 'shutdown', member: 2 }]), pending: run.pendingActions() };
  await run.advanceTo(7 * SECOND);
  const end = run.live();
  const played = {
    rows: run.rows(),
    traceHash: run.traceHash(),
    journal: run.journal().map(({ at, action }) => `${at} ${action.type}`),
    resultDigest: await run.query('resultDigest', end),
    isReopened: run.isReopened,
  };
  const fields = {
    etcdscope: fieldsOf(etcdscope),
    run: fieldsOf(run),
    state: fieldsOf(run.state()),
    frame: fieldsOf(run.publishedFrame()),
    member: fieldsOf(await run.query('member', end, 1)),
    store: fieldsOf(await run.query('store', end, 1, '')),
    logLines: fieldsOf(await run.query('logLines', end, 1, { level: 'info', text: '' })),
    invariants: fieldsOf(await run.query('invariants', end)),
  };
  return { queued, played, fields };
})();
