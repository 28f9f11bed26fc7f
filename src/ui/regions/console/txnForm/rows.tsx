/** The fields of one compare or one operation, in the order of its line in `etcdctl txn`. */
import { COMPARE_OPERATORS, type CompareDraft, OPERATION_KINDS, type OperationDraft } from '../../../../console/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { Choice, Field } from './fields.tsx';
import styles from './TxnForm.module.css';

export interface TxnRowProps<Row> {
  readonly row: Row;
  /** The member whose keys and leases can be picked. Undefined: they are hidden. */
  readonly member: number | undefined;
  /** DOM id of the message about a field, if that is invalid. */
  readonly problemIdOf: (field: string) => string | undefined;
  readonly onChange: (row: Row) => void;
}

function fieldProps<Row, Name extends keyof Row & string>({ row, member, problemIdOf, onChange }: TxnRowProps<Row>, name: Name) {
  return {
    name,
    value: row[name],
    member,
    problemId: problemIdOf(name),
    onChange: (text: string) => onChange({ ...row, [name]: text }),
  };
}

/** Extends etcdctl's name of a target to that of the key's field. */
function suffixOf(target: CompareDraft['target']): string {
  return target === 'create' || target === 'mod' ? '_revision' : '';
}

export function CompareFields(props: TxnRowProps<CompareDraft>) {
  const { row, onChange } = props;
  const { fields } = useMessages().txnForm;
  const isNumber = row.target !== 'value';
  return (
    <>
      <Choice<CompareDraft['target']>
        label={fields.target}
        value={row.target}
        options={['value', 'version', 'create', 'mod']}
        textOf={(target) => target + suffixOf(target)}
        onChange={(target) => onChange({ ...row, target })}
      >
        {row.target}
        <span className={styles.suffix}>{suffixOf(row.target)}</span>
      </Choice>
      <Field {...fieldProps(props, 'key')} label={fields.key} />
      <Choice<CompareDraft['result']>
        label={fields.operator}
        value={row.result}
        options={['equal', 'notEqual', 'greater', 'less']}
        textOf={(result) => COMPARE_OPERATORS[result]}
        onChange={(result) => onChange({ ...row, result })}
      >
        {COMPARE_OPERATORS[row.result]}
      </Choice>
      <Field {...fieldProps(props, 'operand')} label={isNumber ? fields.number : fields.value} isNumber={isNumber} />
    </>
  );
}

export function OperationFields(props: TxnRowProps<OperationDraft>) {
  const { row, onChange } = props;
  const { fields } = useMessages().txnForm;
  return (
    <>
      <Choice label={fields.operation} value={row.kind} options={OPERATION_KINDS} onChange={(kind) => onChange({ ...row, kind })}>
        {row.kind}
      </Choice>
      <Field {...fieldProps(props, 'key')} label={row.kind.endsWith('--prefix') ? fields.prefix : fields.key} />
      {row.kind.startsWith('put') && <Field {...fieldProps(props, 'value')} label={fields.value} />}
      {row.kind === 'put --lease' && <Field {...fieldProps(props, 'lease')} label={fields.lease} />}
      {row.kind === 'get --rev' && <Field {...fieldProps(props, 'revision')} label={fields.revision} isNumber />}
    </>
  );
}
