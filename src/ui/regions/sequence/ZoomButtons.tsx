/** A diagram's buttons for zooming out, zooming in and showing everything. */
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { type GestureTarget, ZOOM_STEP } from './gestures.ts';

interface ZoomButtonsProps {
  readonly controller: Pick<GestureTarget<unknown>, 'zoom' | 'showAll'>;
  readonly showAllLabel: string;
}

export function ZoomButtons({ controller, showAllLabel }: ZoomButtonsProps) {
  const texts = useMessages().sequence;
  const zoomButtons = [
    { label: texts.zoomOut, path: 'M3.5 8h9', run: () => controller.zoom(ZOOM_STEP) },
    { label: texts.zoomIn, path: 'M3.5 8h9M8 3.5v9', run: () => controller.zoom(1 / ZOOM_STEP) },
    { label: showAllLabel, path: 'M1.5 4v8M14.5 4v8M4 8h8M6 6L4 8l2 2M10 6l2 2-2 2', run: controller.showAll },
  ];
  return (
    <div className={controls.group}>
      {zoomButtons.map(({ label, path, run }) => (
        <Button key={path} data-icon="only" aria-label={label} title={label} onClick={run}>
          <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path d={path} fill="none" stroke="currentColor" strokeWidth={1.5} strokeLinecap="round" strokeLinejoin="round" />
          </svg>
        </Button>
      ))}
    </div>
  );
}
