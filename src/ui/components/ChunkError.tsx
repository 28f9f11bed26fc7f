/** Stands in for a region whose chunk failed to load. */
import { useMessages } from '../core/appContext.tsx';

export function ChunkError() {
  return <p role="alert">{useMessages().panels.missing}</p>;
}
