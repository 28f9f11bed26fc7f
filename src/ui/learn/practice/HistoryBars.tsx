/**
 * Draws an exercise's client history: a lane for each client, a bar for each operation, and a vertical line at each call and end.
 * Times are percentages and heights are in em, so the bars stretch and the text does not.
 */
import { labelKeyOperation } from '../../../i18n/index.ts';
import { askedGet, type KeyOperation, type ValueVerdict } from '../../../practice/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import styles from './HistoryExercise.module.css';
import { linearizationPoints } from './linearizationPoints.ts';

const LANE_EM = 3;
const BAR_EM = 0.9;

interface HistoryBarsProps {
  readonly history: readonly KeyOperation[];
  /** Adds the points of its order, or marks the operations that rule its value out. */
  readonly verdict?: ValueVerdict;
}

export function HistoryBars({ history, verdict }: HistoryBarsProps) {
  const texts = useMessages().historyExercise;
  const get = askedGet(history);
  const clients = [...new Set(history.map(({ client }) => client))];
  const horizon = Math.max(...history.map(({ end }) => end)) + 0.5;
  const width = (duration: number) => `${(100 * duration) / (horizon - 0.5)}%`;
  const x = (time: number) => width(time - 0.5);
  const y = (client: number, offsetEm = 0) => `${client * LANE_EM - BAR_EM + offsetEm}em`;
  const order = verdict?.type === 'possible' ? verdict.order : [];
  const points = linearizationPoints(order, horizon).map((time, i) => ({ cx: x(time), cy: y(order[i]?.client ?? 0) }));
  const named = verdict && [get, ...operationsOf(verdict)];
  return (
    <div className={styles.chart} aria-hidden="true" translate="no" data-verdict={verdict?.type}>
      <svg height={`${clients.length * LANE_EM}em`} role="presentation">
        <rect className={styles.band} x={x(get.call)} width={width(get.end - get.call)} height="100%" />
        {history
          .flatMap(({ call, end }) => [call, end])
          .map((time) => (
            <line key={time} className={styles.guide} x1={x(time)} x2={x(time)} y2="100%" />
          ))}
        {clients.map((client) => (
          <text key={client} className={styles.client} dx="-0.3em" y={y(client, 0.35)}>
            c{client}
          </text>
        ))}
        {history.map((operation) => {
          const { client, type, call, end, isTimedOut } = operation;
          return (
            <g
              key={call}
              className={styles.bar}
              data-type={operation === get ? 'asked' : type}
              data-named={named?.includes(operation)}
            >
              {/* How long it may take effect is part of the answer. */}
              {isTimedOut && verdict && <line x1={x(end)} x2="100%" y1={y(client)} y2={y(client)} />}
              <rect
                x={x(call)}
                y={y(client, -BAR_EM / 2)}
                width={width(end - call)}
                height={`${BAR_EM}em`}
                data-timed-out={isTimedOut}
              />
            </g>
          );
        })}
        {points.map(({ cx, cy }, i) => (
          <g key={cx} className={styles.point}>
            {i > 0 && <line x1={points[i - 1]?.cx} y1={points[i - 1]?.cy} x2={cx} y2={cy} />}
            <circle cx={cx} cy={cy} r="0.32em" />
          </g>
        ))}
        {history.map((operation) => {
          const { client, call, end, isTimedOut } = operation;
          return (
            <g key={call} className={styles.label} data-named={named?.includes(operation)}>
              <text x={x((call + end) / 2)} y={y(client, -BAR_EM)} textAnchor="middle">
                {labelKeyOperation(operation, verdict?.value)}
              </text>
              {isTimedOut && (
                <text className={styles.timeout} x={x(end)} dx="0.4em" y={y(client, verdict ? -BAR_EM / 2 : 0.35)}>
                  {texts.timedOut}
                </text>
              )}
            </g>
          );
        })}
      </svg>
      {!verdict && <p className={styles.axis}>{texts.time} →</p>}
    </div>
  );
}

function operationsOf(verdict: ValueVerdict): readonly KeyOperation[] {
  if (verdict.type === 'possible') return verdict.order;
  return verdict.type === 'notYetWritten' ? [verdict.put] : [verdict.newer, ...verdict.proof];
}
