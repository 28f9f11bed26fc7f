/**
 * The chart of what the workload's client sees, below the timeline and on its axis. Its legend gives the figures of the last whole
 * second before the playhead, and a table repeats the chart for screen readers.
 */
import { type RefObject, useEffect, useRef } from 'react';
import { meanLatency, type WorkloadSample, workloadSamples } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useIsScrubbing, usePainter, usePublishedFrame, useRun } from '../../core/hooks.ts';
import { type CanvasSize, prepareCanvas } from '../../core/rendering/prepareCanvas.ts';
import { useCanvasSize } from '../../core/size/useCanvasSize.ts';
import type { Plot } from './geometry.ts';
import { formatLatency, paintChart } from './paintWorkloadChart.ts';
import styles from './WorkloadChart.module.css';

const SECOND = 1_000_000;
/** Seconds in the table. */
const MAX_TABLE_ROWS = 30;

/** @param onPlot receives the callback that the timeline calls whenever it paints */
export function WorkloadChart({ onPlot }: { readonly onPlot: RefObject<((plot: Plot) => void) | undefined> }) {
  const messages = useMessages().workload;
  const { overlay, scheduler, tokens } = useApp();
  const run = useRun();
  const { future } = useDisclosure();
  const canvas = useRef<HTMLCanvasElement>(null);
  const second = usePublishedFrame(({ time }) => Math.floor(time / SECOND) - 1);

  const size = useCanvasSize(canvas);
  const painted = useRef<{ readonly plot: Plot; readonly size: CanvasSize }>(undefined);

  useEffect(() => {
    onPlot.current = (plot) => {
      painted.current = { plot, size: size.current };
      const ctx = prepareCanvas(canvas.current, size.current);
      if (ctx === undefined) return;
      const { workload = [], live } = run.timeline();
      const end = future ? plot.to : Math.min(plot.to, run.playhead() - SECOND);
      const samples = workload.filter(({ second }) => (second + 1) * SECOND > plot.from && second * SECOND < end);
      const all = workloadSamples(samples, samples[0]?.second ?? 1, samples.at(-1)?.second ?? 0);
      paintChart(ctx, { samples: all, plot, playhead: run.playhead(), live, height: size.current.height }, tokens);
    };
    // The timeline repaints for a new listener.
    scheduler.invalidate();
    return () => {
      onPlot.current = undefined;
    };
  }, [future, onPlot, run, scheduler, size, tokens]);

  // The chart's size can change while the timeline stays the same.
  usePainter(() => {
    if (painted.current !== undefined && painted.current.size !== size.current) onPlot.current?.(painted.current.plot);
  });

  const { workload = [] } = run.timeline();
  const rows = workloadSamples(workload, Math.max(workload[0]?.second ?? second + 1, second - MAX_TABLE_ROWS + 1), second);
  const tableRows = useIsScrubbing() ? [] : rows;
  const last = rows.at(-1);
  return (
    <section className={styles.chart} aria-label={messages.title} data-region="workload">
      <canvas ref={canvas} className={styles.canvas} />
      <div className={styles.legend}>
        <button
          type="button"
          aria-label={messages.change}
          title={messages.change}
          onClick={() => overlay.getState().open('workload')}
        >
          {messages.short}
        </button>
        <span data-series="ok">{messages.okRate(last?.ok ?? 0)}</span>
        <span data-series="errors" data-alert={(last?.errors ?? 0) > 0 || undefined}>
          {messages.errorRate(last?.errors ?? 0)}
        </span>
        <span data-series="latency">{messages.latency(latencyText(last))}</span>
      </div>
      <div className="visually-hidden">
        <table aria-label={messages.table}>
          <thead>
            <tr>
              {messages.columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {tableRows.map((row) => (
              <tr key={row.second}>
                <th scope="row">{`${row.second}–${row.second + 1} s`}</th>
                <td>{row.ok}</td>
                <td>{row.errors}</td>
                <td>{latencyText(row)}</td>
                <td>{row.ok === 0 ? '–' : formatLatency(row.maxLatency)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function latencyText(sample: WorkloadSample | undefined): string {
  const latency = sample && meanLatency(sample);
  return latency === undefined ? '–' : formatLatency(latency);
}
