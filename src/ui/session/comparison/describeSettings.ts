/** Names a scenario by the settings in which it differs from another. */
import type { Messages } from '../../../i18n/index.ts';
import { changedSettings, type Scenario } from '../../../workers/index.ts';

/** Such as "PreVote off, Election timeout 500 ms"; '' if they do not differ. */
export function describeSettings(messages: Messages, scenario: Scenario, other: Scenario): string {
  const texts = messages.clusterSettings;
  const networks: Readonly<Record<string, string>> = texts.networks;
  const parts = changedSettings(scenario, other).map(({ flag, domain, read }) => {
    if (flag === 'members') return messages.chrome.scene(scenario.members);
    const value = read(scenario);
    if (typeof value === 'string') return networks[value] ?? value;
    const { label } = texts.fields[flag];
    if (typeof value === 'boolean') return texts.switched(label, value);
    if (flag === 'quota-backend-bytes' && value <= 0) return `${label} ${value === 0 ? '2 GiB' : texts.unlimited}`;
    return `${label} ${value}${'unit' in domain && domain.unit !== undefined ? ` ${texts.units[domain.unit]}` : ''}`;
  });
  return texts.join(parts);
}
