/** Words leases as the bars of a card. */
import { formatSecondsLeft, type LeaseCountdown } from '../../../../view/index.ts';
import type { Disclosure } from '../../../core/arrangement/disclose.ts';
import type { StageMessages } from '../menus/menuItems.ts';

export interface LeaseBar {
  readonly id: string;
  /** The text beside the bar, from the longest. */
  readonly forms: readonly string[];
  /** The share of its TTL that is left; undefined if that is not shown. */
  readonly share: number | undefined;
  /** A line below the bar. */
  readonly note: string | undefined;
}

const MAX_BARS = 3;
/** A bar has this many lengths, so that its card is rendered again only so often. */
const STEPS = 30;

/** An operator cannot see the time, and the note on a new leader may answer a question. */
export function leaseBars(
  leases: readonly LeaseCountdown[],
  namesKeys: boolean,
  { internals, predictions }: Pick<Disclosure, 'internals' | 'predictions'>,
  texts: StageMessages['lease'],
): readonly LeaseBar[] {
  return leases.slice(0, MAX_BARS).map(({ id, key, ttl, left, isRestarted }, i, shown) => {
    const name = (namesKeys && key) || texts.name;
    const time = internals && left !== undefined ? describeTime(left, texts) : undefined;
    function note(): string | undefined {
      if (i < shown.length - 1) return undefined;
      if (leases.length > shown.length) return texts.more(leases.length - shown.length);
      if (!predictions) return undefined;
      if (left === undefined) return texts.stopped;
      return isRestarted ? texts.restarted : undefined;
    }
    return {
      id,
      forms: time === undefined ? [name] : [`${name} ${time}`, `…${name.slice(-6)} ${time}`, time],
      share: time === undefined ? undefined : Math.min(1, Math.ceil(((left ?? 0) / ttl) * STEPS) / STEPS),
      note: note(),
    };
  });
}

function describeTime(left: number, texts: StageMessages['lease']): string {
  return left === 0 ? texts.ranOut : texts.left(formatSecondsLeft(left));
}
