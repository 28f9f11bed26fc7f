/** The choice of a network preset, with its latencies and the members in each zone. */

import { memberName } from '../../../base/index.ts';
import { CUSTOM_NETWORK, NETWORK_NAMES, NETWORK_PRESETS, zoneOf } from '../../../workers/index.ts';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import styles from './ClusterSettingsDialog.module.css';

interface NetworkFieldProps {
  readonly value: string;
  readonly members: number;
  /** The current run's latencies match no preset. */
  readonly hasCustom: boolean;
  readonly onChange: (value: string) => void;
}

export function NetworkField({ value, members, hasCustom, onChange }: NetworkFieldProps) {
  const { clusterSettings: texts, stage } = useMessages();
  const name = NETWORK_NAMES.find((each) => each === value);
  const preset = name && NETWORK_PRESETS[name];
  const ordinals = Array.from({ length: members }, (_, i) => i + 1);
  const zones = Array.from({ length: preset !== undefined && preset.zones > 1 ? preset.zones : 0 }, (_, zone) => ({
    label: stage.site({ kind: name === 'two-sites' ? 'site' : 'zone', number: zone + 1 }),
    names: ordinals.filter((ordinal) => preset !== undefined && zoneOf(preset, members, ordinal) === zone).map(memberName),
  }));
  return (
    <fieldset className={styles.network} aria-describedby="setting-network-note">
      <legend>{texts.fields.network.label}</legend>
      {[...NETWORK_NAMES, ...(hasCustom ? ([CUSTOM_NETWORK] as const) : [])].map((each) => (
        <label key={each} className={controls.choice}>
          <input type="radio" name="network" value={each} checked={each === value} onChange={() => onChange(each)} />
          {texts.networks[each]}
        </label>
      ))}
      <p id="setting-network-note">
        {preset === undefined ? texts.fields.network.note : texts.latencies(preset, name === 'two-sites')}
        {zones.map(({ label, names }) => (
          <span key={label} className={styles.zone}>
            {label} <b>{names.join(' ') || '–'}</b>
          </span>
        ))}
      </p>
    </fieldset>
  );
}
