/** The heading of a region without a visible title. It is seen only while it has the focus, which a skip link gives it. */
import { useMessages } from '../../core/appContext.tsx';
import styles from './outline.module.css';
import { type OutlineRegion, trackHeading } from './shownHeadings.ts';

export function RegionHeading({ region }: { readonly region: OutlineRegion }) {
  // The key makes `trackHeading` report a change of the region.
  return (
    <h2 key={region} ref={trackHeading} className={`visually-hidden ${styles.shownOnFocus}`} data-heading={region} tabIndex={-1}>
      {useMessages().outline.headings[region]}
    </h2>
  );
}
