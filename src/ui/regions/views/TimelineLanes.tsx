/** The Timeline tab: branch tracks, annotations and a lane per member, at the scale of the scrubber below. */
import { TimelineBar } from '../timeline/TimelineBar.tsx';

export function TimelineLanes() {
  return <TimelineBar form="lanes" />;
}
