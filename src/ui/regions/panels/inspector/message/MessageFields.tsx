/** A message's fields: in one row by the paper's names, and as a table with etcd's names and their meanings. */
import type { MessageDetails, MessageField } from '../../../../../view/index.ts';
import { Code, Field, Fields, Note, Table } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { EntryCells, Value } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';

/** Leaves out the sender, which the view's title names. */
export function MessageFields({ message: { fields } }: { readonly message: MessageDetails }) {
  const texts = useInspectorTexts().message;
  if (fields.length === 0) return <p>{texts.peerCall}</p>;
  return (
    <Fields layout="row">{fields.map((field) => field.etcd !== 'from' && <PaperField key={field.etcd} field={field} />)}</Fields>
  );
}

function PaperField({ field: { paperName, etcd, value } }: { readonly field: MessageField }) {
  const texts = useInspectorTexts().message;
  if (value.type === 'entries' && value.value[0] !== undefined) {
    const first = value.value[0].index;
    return (
      <Field name={texts.entries({ first, last: first + value.count - 1 })}>
        <EntryCells entries={value.value} count={value.count} />
      </Field>
    );
  }
  // The paper's flag is the negation of etcd's.
  return (
    <Field name={paperName || etcd}>
      {value.type === 'boolean' ? <Code>{String(!value.value)}</Code> : <Value value={value} />}
    </Field>
  );
}

export function EtcdFields({ message: { type, fields, unusedFields } }: { readonly message: MessageDetails }) {
  const texts = useInspectorTexts().message;
  return (
    <>
      <Table columns={texts.columns}>
        <FieldRow field={{ paperName: '', etcd: 'type', value: { type: 'text', value: type }, meaning: undefined }} />
        {fields.map((field) => (
          <FieldRow key={field.etcd} field={field} />
        ))}
      </Table>
      {unusedFields.length > 0 && <Note>{texts.unused(unusedFields)}</Note>}
    </>
  );
}

function FieldRow({ field: { paperName, etcd, value, meaning } }: { readonly field: MessageField }) {
  const texts = useInspectorTexts().message;
  return (
    <tr data-field={etcd}>
      <th scope="row">
        {paperName === '' ? (
          <span role="img" aria-label={texts.notInPaper}>
            –
          </span>
        ) : (
          paperName
        )}
      </th>
      <td>{etcd}</td>
      <td>
        {value.type === 'boolean' ? <Code>{`${paperName}=${!value.value} ${etcd}=${value.value}`}</Code> : <Value value={value} />}
        {meaning !== undefined && <span className={styles.secondary}> {texts.meanings[meaning]}</span>}
      </td>
    </tr>
  );
}
