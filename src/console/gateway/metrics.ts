/** `/metrics` in Prometheus' text format 0.0.4. */
import { byText } from '../../base/index.ts';
import type { HistogramSample, InspectResponse } from '../../engine/server/api/index.ts';
import type { HttpHeader } from './httpTypes.ts';
import { describeMetric } from './metricHelpTexts.ts';

export const METRICS_TYPE: HttpHeader = ['Content-Type', 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores'];

type Labels = HistogramSample['labels'];

/** These operations take no virtual time, so only their count is published. */
const UNTIMED = /^etcd_(?:disk_backend_commit|mvcc_hash|mvcc_hash_rev|server_apply|server_range)_duration_seconds$/;

/** Renders samples sorted by name and labels, with HELP and TYPE lines before each metric. */
export function renderMetrics({
  metrics,
  corrections = {},
  histograms,
}: Pick<InspectResponse, 'metrics' | 'corrections' | 'histograms'>): string {
  const corrected = [
    ...metrics.filter(({ name }) => !(name in corrections)),
    ...Object.entries(corrections).flatMap(([name, each]) => each.map((sample) => ({ name, ...sample }))),
  ];
  const samples = [
    ...corrected.map(({ name, labels, value }) => ({ name, labels, text: line(name, labels, value) })),
    ...histograms.map((sample) => ({ name: sample.name, labels: sample.labels, text: histogramLines(sample) })),
  ];
  samples.sort((a, b) => byText(a.name, b.name) || byText(labelText(a.labels), labelText(b.labels)));
  let out = '';
  let last = '';
  for (const { name, text } of samples) {
    if (name !== last) {
      const { type, help } = describeMetric(name);
      out += `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;
      if (UNTIMED.test(name)) out += `# ${name} has only a count: its durations are not simulated.\n`;
    }
    last = name;
    out += text;
  }
  return out;
}

function histogramLines({ name, labels, buckets, count, sum }: HistogramSample): string {
  const bucket = (bound: string, value: number) => line(`${name}_bucket`, [...labels, ['le', bound]], value);
  if (UNTIMED.test(name)) return bucket('+Inf', count) + line(`${name}_count`, labels, count);
  const lines = buckets.map(([bound, value]) => bucket(formatFloat(bound), value));
  return [...lines, bucket('+Inf', count), line(`${name}_sum`, labels, sum), line(`${name}_count`, labels, count)].join('');
}

function line(name: string, labels: Labels, value: number): string {
  const inner = labelText(labels);
  return `${name}${inner === '' ? '' : `{${inner}}`} ${formatFloat(value)}\n`;
}

function labelText(labels: Labels): string {
  return labels.map(([label, text]) => `${label}="${escapeLabel(text)}"`).join(',');
}

function escapeLabel(text: string): string {
  return text.replace(/[\\"\n]/g, (char) => (char === '\n' ? '\\n' : `\\${char}`));
}

/** Go's shortest float format, with an exponent (2.147483648e+09) from 1e6 up and below 1e-4. */
function formatFloat(value: number): string {
  const size = Math.abs(value);
  if (value === 0 || (size >= 1e-4 && size < 1e6)) return String(value);
  const [digits = '', exponent = ''] = value.toExponential().split('e');
  const sign = exponent.startsWith('-') ? '-' : '+';
  return `${digits}e${sign}${exponent.replace(/^[+-]/, '').padStart(2, '0')}`;
}
