/**
 * Formats requests for the server log (etcd-io/etcd:api/etcdserverpb/raft_internal_stringer.go): in full at debug level, otherwise
 * redacted, with secrets removed and values replaced by their sizes.
 */
import { utf8Decode } from '../../../base/index.ts';
import type { Compare, DeleteRangeRequest, PutRequest, RangeRequest, TxnOperation, TxnRequest } from '../api/index.ts';
import { compactText, fieldText } from './compactText.ts';
import type { ProtoMessage } from './descriptor.ts';
import { Compare as Comparison, REQUESTS, RequestOp } from './messages.ts';
import { type ClusterCommand, type Command, entryField } from './requestCodec.ts';

/** Formats a command in full. */
export function commandText({ requestId, auth, request }: Command): string {
  return fieldText(entryField('header'), { requestId, ...auth }) + fieldText(entryField(request.type), request);
}

/** Formats a command without secrets or values. */
export function redactedCommandText(command: Command): string {
  const { requestId, auth, request } = command;
  const header = fieldText(entryField('header'), { requestId, ...auth }).trimEnd();
  switch (request.type) {
    case 'leaseGrant':
      return `${header} lease_grant:<ttl:${request.ttl}-second id:${request.id}>`;
    case 'leaseRevoke':
      return `${header} lease_revoke:<id:${request.id}>`;
    case 'authenticate':
      return `${header} authenticate:<name:${utf8Decode(request.name)} simple_token:${request.token}>`;
    case 'authUserAdd':
      return `${header} auth_user_add:<name:${utf8Decode(request.name)}>`;
    case 'authUserChangePassword':
      return `${header} auth_user_change_password:<name:${utf8Decode(request.name)}>`;
    case 'put':
      return `${header} put:<${redactedPutText(request)}>`;
    case 'txn':
      return `${header} txn:<${redactedTxnText(request)}>`;
    default:
      return commandText(command);
  }
}

export function clusterCommandText(command: ClusterCommand): string {
  return fieldText(entryField('header'), { requestId: command.requestId }) + fieldText(entryField(command.type), command);
}

export function rangeText(range: RangeRequest): string {
  return compactText(REQUESTS.range, range);
}

export function deleteRangeText(request: DeleteRangeRequest): string {
  return compactText(REQUESTS.deleteRange, request);
}

const SizedPut = withSize(REQUESTS.put);
const SizedComparison = withSize(Comparison);

export function redactedPutText(put: PutRequest): string {
  return compactText(SizedPut, { ...put, value: put.value.length });
}

export function redactedTxnText({ compare, success, failure }: TxnRequest): string {
  const list = (operations: readonly TxnOperation[]) => operations.map(redactedOperationText).join(' ');
  return `compare:<${compare.map(redactedCompareText).join(' ')}> success:<${list(success)}> failure:<${list(failure)}>`;
}

/** As in etcd, an operation that is not redacted keeps its trailing space, so a list shows two spaces after it. */
function redactedOperationText(operation: TxnOperation): string {
  if (operation.type === 'put') return `request_put:<${redactedPutText(operation)}>`;
  return operation.type === 'txn' ? `request_txn:<${redactedTxnText(operation)}>` : compactText(RequestOp, operation);
}

function redactedCompareText(compare: Compare): string {
  const value = compare.target === 'value' ? compare.value.length : undefined;
  return compactText(SizedComparison, { ...compare, value });
}

/** Derives a descriptor with `value_size` in place of `value`. etcd: loggablePutRequest, loggableValueCompare. */
function withSize({ fields, ...rest }: ProtoMessage): ProtoMessage<object> {
  const size = { name: 'value_size', kind: 'int64', zero: 0 } as const;
  return {
    ...rest,
    fields: fields.map((field) => (field.property === 'value' ? { ...field, ...size } : field)),
    fromFields: undefined,
  };
}
