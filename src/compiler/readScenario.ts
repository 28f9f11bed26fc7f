/** A lesson's scenario: that of a run, which scenes and the challenge override, and which may name its network. */
import { type JsonObject, NETWORK_NAMES, presetNetwork } from '../runs/index.ts';
import { type Scenario, SECOND } from '../sim/index.ts';
import { readRunPart } from './validateRunFields.ts';
import type { YamlNode } from './yaml.ts';

/** Keeps the network's name, because its zones depend on the number of members, which a later override may change. */
export function mergeScenario(base: JsonObject, overrides: YamlNode | undefined): JsonObject {
  const json = overrides?.json() ?? null;
  if (overrides === undefined || json === null) return base;
  if (!overrides.isMapping()) overrides.failSyntax('expected a mapping, such as {members: 5}');
  const { latency, jitter, uneven, ...withoutNetwork } = base;
  // The JSON has been checked to be a mapping.
  const scenario = { ...(overrides.entries().has('network') ? withoutNetwork : base), ...(json as JsonObject) };
  readScenario(overrides, scenario);
  return scenario;
}

/** A network's name becomes the defaults of `latency`, `jitter` and `uneven`. */
export function readScenario(node: YamlNode, { network, ...fields }: JsonObject): Scenario {
  const read = (scenario: JsonObject) => readRunPart(node, { scenario }, 1).scenario;
  if (network === undefined) return read(fields);
  const name =
    NETWORK_NAMES.find((each) => each === network) ?? node.failAt(['network'], `expected one of ${NETWORK_NAMES.join(', ')}`);
  const { latency, jitter, uneven } = presetNetwork(name, read({ members: fields.members ?? null }).members);
  const links = Object.fromEntries(Object.entries(uneven).map(([link, time]) => [link, time / SECOND]));
  return read({ latency: latency / SECOND, jitter: jitter / SECOND, uneven: links, ...fields });
}
