/** A request as an etcdctl command, as JSON for the gateway and as gRPC bytes. Long forms are shortened, but copied whole. */
import { memo, useState } from 'react';
import { type Bytes, hexEncode } from '../../../../../base/index.ts';
import { type GrpcMessage, requestForms } from '../../../../../console/index.ts';
import { copyTextToClipboard } from '../../../../components/copyToClipboard.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import type { Call } from '../../../console/lastRequest.ts';
import { Code, Note, Section, Table } from '../parts/parts.tsx';
import styles from './Request.module.css';

const MAX_TEXT_LENGTH = 1_000;
const MAX_FIELDS = 60;
const MAX_FIELD_BYTES = 24;

/** @param urls the client's endpoints, separated by commas */
export const RequestFormSections = memo(function RequestFormSections({
  action,
  urls,
}: {
  readonly action: Call;
  readonly urls: string;
}) {
  const messages = useMessages().requestInspector.request;
  const { etcdctl, json, grpc, hidesPassword } = requestForms(
    action.request,
    urls === '' ? [] : urls.split(','),
    action.login?.name,
  );
  return (
    <>
      <Section title={messages.etcdctl}>
        {etcdctl === undefined ? <Note>{messages.noEtcdctl}</Note> : <CodeBlock name="etcdctl" text={etcdctl} />}
      </Section>
      {json !== undefined && (
        <Section title={messages.json}>
          <CodeBlock name="JSON" text={json.body} />
          <CodeBlock name="curl" text={json.curl} />
          <Note>{hidesPassword ? messages.password : messages.base64}</Note>
          <Note>{messages.quoting}</Note>
        </Section>
      )}
      <Section title={messages.grpc}>
        {grpc === undefined ? <Note>{messages.noGrpc}</Note> : <GrpcBytes path={grpc.path} message={grpc} />}
      </Section>
    </>
  );
});

function GrpcBytes({ path, message }: { readonly path: string; readonly message: GrpcMessage }) {
  const messages = useMessages().requestInspector.request;
  return (
    <>
      <div className={styles.block}>
        <pre translate="no">{path}</pre>
        <Copy name="gRPC" text={() => hexEncode(message.framed)} />
      </div>
      <p>{messages.grpcSize(message.framed.length - 5)}</p>
      <GrpcFields message={message} />
      {message.fields.length > 0 && <Note>{messages.tagNote}</Note>}
    </>
  );
}

/** The bytes of a message beside the fields that they encode. */
export function GrpcFields({ message: { framed, fields } }: { readonly message: GrpcMessage }) {
  const messages = useMessages().requestInspector.request;
  const size = framed.length - 5;
  return (
    <>
      <div className={styles.bytes}>
        <Table columns={messages.grpcColumns}>
          <tr>
            <th scope="row">{spacedHex(framed.slice(0, 1))}</th>
            <td>{messages.flag}</td>
          </tr>
          <tr>
            <th scope="row">{spacedHex(framed.slice(1, 5))}</th>
            <td>{messages.length(size)}</td>
          </tr>
          {fields.slice(0, MAX_FIELDS).map(({ depth, number, name, prefix, payload, value }, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a request never changes
            <tr key={at}>
              <th scope="row">
                <b>{spacedHex(prefix)}</b> {spacedHex(payload)}
              </th>
              <td style={{ paddingLeft: `${Math.min(depth, 6)}em` }}>
                <Code>{`${number}: ${name}${value === undefined ? '' : ` = ${value}`}`}</Code>
              </td>
            </tr>
          ))}
        </Table>
      </div>
      {fields.length > MAX_FIELDS && <Note>{messages.moreFields(fields.length - MAX_FIELDS)}</Note>}
    </>
  );
}

function spacedHex(bytes: Bytes): string {
  return [...bytes.slice(0, MAX_FIELD_BYTES)].map(hexEncode).join(' ') + (bytes.length > MAX_FIELD_BYTES ? ' …' : '');
}

function CodeBlock({ name, text }: { readonly name: string; readonly text: string }) {
  const messages = useMessages().requestInspector.request;
  const isLong = text.length > MAX_TEXT_LENGTH;
  return (
    <>
      <div className={styles.block}>
        <pre translate="no" data-form={name}>
          {isLong ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text}
        </pre>
        <Copy name={name} text={() => text} />
      </div>
      {isLong && <Note>{messages.shortened}</Note>}
    </>
  );
}

function Copy({ name, text }: { readonly name: string; readonly text: () => string }) {
  const messages = useMessages().requestInspector.request;
  const [isCopied, setCopied] = useState(false);
  return (
    <button
      type="button"
      className={styles.copy}
      aria-label={isCopied ? messages.copied : messages.copyWhat(name)}
      onClick={() => void copyTextToClipboard(text()).then(setCopied)}
      onBlur={() => setCopied(false)}
    >
      {isCopied ? messages.copied : messages.copy}
    </button>
  );
}
