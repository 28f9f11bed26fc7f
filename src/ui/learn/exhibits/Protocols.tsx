/** One put or get and its response, as HTTP with JSON and as gRPC. The user edits the key and the value. */

import { useMemo } from 'react';
import { base64Encode, truncate, utf8Encode } from '../../../base/index.ts';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import { GrpcFields } from '../../regions/panels/inspector/request/RequestFormSections.tsx';
import { Choice } from './Choice.tsx';
import shared from './Exhibit.module.css';
import styles from './Protocols.module.css';
import { useSimulation } from './useSimulation.ts';
import { type WireForms, type WireMessage, wireForms } from './wireForms.ts';

const METHODS = ['put', 'get'] as const;
const PROTOCOL_NAMES = { json: 'HTTP+JSON', grpc: 'gRPC' } as const;
const MAX_INPUT_LENGTH = 500;
const MAX_QUOTE_LENGTH = 40;

export function Protocols() {
  const texts = useMessages().exhibits.protocols;
  const [method, setMethod] = useKeptState<(typeof METHODS)[number]>('protocols.method', 'put');
  const [pair, setPair] = useKeptState('protocols.pair', { key: 'name', value: 'etcd' });
  const task = useMemo(() => ({ type: 'putAndGet', key: utf8Encode(pair.key), value: utf8Encode(pair.value) }) as const, [pair]);
  const { done, status } = useSimulation(task);
  const forms = done && wireForms(done.result[method]);
  return (
    <>
      <div className={shared.row}>
        <Choice label={texts.method} options={METHODS} value={method} onChange={setMethod} />
        {(['key', 'value'] as const).map((name) => (
          <label key={name} className={`${shared.labelled} ${styles.input}`}>
            {name}
            <input
              className={controls.field}
              value={pair[name]}
              maxLength={MAX_INPUT_LENGTH}
              autoCapitalize="off"
              spellCheck={false}
              onChange={(event) => setPair({ ...pair, [name]: event.currentTarget.value })}
            />
          </label>
        ))}
      </div>
      <div className={styles.result} aria-busy={done?.task !== task}>
        {forms?.ok ? <Comparison forms={forms.value} /> : <p role="status">{forms ? texts.rejected(forms.error) : status}</p>}
      </div>
    </>
  );
}

function Comparison({ forms: { paths, request, response } }: { readonly forms: WireForms }) {
  const messages = useMessages();
  const texts = messages.exhibits.protocols;
  const names = new Set([...request.grpc.fields, ...response.grpc.fields].map(({ name }) => name));
  const total = (protocol: 'json' | 'grpc') => request.sizes[protocol] + response.sizes[protocol];
  return (
    <>
      <p className={shared.verdict} role="status">
        <b>{texts.total(total('json'), total('grpc'))}</b> {texts.why}
      </p>
      <Message title={texts.request} message={request} paths={paths} />
      <Message title={texts.response} message={response} />
      <p className={shared.note}>{messages.requestInspector.request.tagNote}</p>
      <h3>{texts.fieldsTitle}</h3>
      <dl className={styles.fields}>
        {Object.entries(texts.fields)
          .filter(([name]) => names.has(name))
          .map(([name, meaning]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
      </dl>
      <p className={shared.note}>{texts.omitted}</p>
    </>
  );
}

interface MessageProps {
  readonly title: string;
  readonly message: WireMessage;
  /** Omitted for a response. */
  readonly paths?: WireForms['paths'];
}

function Message({ title, message: { json, grpc, sizes }, paths }: MessageProps) {
  const texts = useMessages().exhibits.protocols;
  return (
    <section className={styles.message} aria-label={title}>
      {(['json', 'grpc'] as const).map((protocol) => (
        <div key={protocol} data-protocol={protocol}>
          <h3>
            {title} · {PROTOCOL_NAMES[protocol]} <span>{texts.bytes(sizes[protocol])}</span>
          </h3>
          <div className={styles.bar} style={{ width: `${(100 * sizes[protocol]) / Math.max(sizes.json, sizes.grpc)}%` }} />
          {paths && (
            <code translate="no" className={shared.note}>
              POST {paths[protocol]}
            </code>
          )}
          {protocol === 'json' ? (
            <pre translate="no" className={shared.code}>
              {json}
            </pre>
          ) : (
            <GrpcFields message={grpc} />
          )}
          {protocol === 'json' &&
            paths &&
            grpc.fields.map(({ name, payload, value = '' }) => (
              <p key={name} className={`${shared.note} ${styles.decoded}`}>
                {texts.base64(truncate(base64Encode(payload), MAX_QUOTE_LENGTH), truncate(value, MAX_QUOTE_LENGTH))}
              </p>
            ))}
        </div>
      ))}
    </section>
  );
}
