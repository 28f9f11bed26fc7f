/** Tracks the watches opened by console commands, so that the live page's Watches tab can list them beside its own. */
import type { StoreApi } from 'zustand/vanilla';
import { type Bytes, prefixEnd } from '../../../base/index.ts';
import type { ConsoleTarget } from '../../../console/index.ts';
import { formatValue } from './formatValue.ts';

export interface ConsoleWatch {
  readonly number: number;
  /** The range, written as arguments of `etcdctl watch`. */
  readonly text: string;
}

/**
 * @param open holds each watch until it ends or is cancelled
 * @returns the target for the console to use
 */
export function trackWatches(target: ConsoleTarget, open: StoreApi<readonly ConsoleWatch[]>): ConsoleTarget {
  let next = 1;
  return {
    ...target,
    openStream(stream, onEvent, onFailed) {
      const { request } = stream;
      if (request.type !== 'watch') return target.openStream(stream, onEvent, onFailed);
      const number = next++;
      const end = () => open.setState((all) => all.filter((each) => each.number !== number), true);
      open.setState((all) => [...all, { number, text: formatRange(request.key, request.rangeEnd) }], true);
      const handle = target.openStream(
        stream,
        (event) => {
          if (event.type === 'end') end();
          onEvent(event);
        },
        onFailed,
      );
      return {
        id: handle.id,
        cancel() {
          end();
          handle.cancel();
        },
      };
    },
  };
}

function formatRange(key: Bytes, rangeEnd: Bytes): string {
  const name = key === '\0' ? '' : formatValue(key);
  if (rangeEnd === '') return name;
  // etcd encodes "all keys" as the open-ended range that starts at "\0".
  if (rangeEnd === '\0') return key === '\0' ? '--prefix' : `${name} --from-key`;
  return rangeEnd === prefixEnd(key) ? `${name} --prefix` : `${name} ${formatValue(rangeEnd)}`;
}
