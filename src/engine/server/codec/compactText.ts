/**
 * Formats messages in the compact text format of github.com/golang/protobuf, which etcd's log uses for requests: `key:"a" lease:119
 * `. Zero fields are omitted, and every other field is followed by a space.
 */
import { type Bytes, utf8Encode } from '../../../base/index.ts';
import { enumValueName, formatScalar, type ProtoMessage, propertiesOf, type ResolvedField } from './descriptor.ts';

export function compactText<T>(message: ProtoMessage<T>, value: NoInfer<T>): string {
  const properties = propertiesOf(message, value);
  let out = '';
  for (const field of message.fields) {
    const fieldValue = properties[field.property];
    if (fieldValue === undefined || fieldValue === field.zero) continue;
    for (const item of Array.isArray(fieldValue) ? fieldValue : [fieldValue]) out += fieldText(field, item);
  }
  return out;
}

/** Formats one field value, even if it is zero. */
export function fieldText(field: ResolvedField, value: unknown): string {
  return `${field.name}:${valueText(field, value)} `;
}

function valueText({ kind, message }: ResolvedField, value: unknown): string {
  if (kind === 'message') return `<${compactText(message(), value)}>`;
  if (kind === 'bytes' || kind === 'string') return quote(value as Bytes); // `kind` determines the type, here and below
  if (kind === 'text') return quote(utf8Encode(value as string));
  return kind === 'enum' && typeof value === 'string' ? enumValueName(value) : formatScalar(kind, value);
}

/** Quotes bytes. Anything but printable ASCII gets an octal escape, except for `\n`, `\r` and `\t`. */
function quote(bytes: Bytes): string {
  let out = '"';
  for (let at = 0; at < bytes.length; at++) {
    const char = bytes.charAt(at);
    const code = bytes.charCodeAt(at);
    if (char === '"' || char === '\\') out += `\\${char}`;
    else if (char === '\n') out += '\\n';
    else if (char === '\r') out += '\\r';
    else if (char === '\t') out += '\\t';
    else if (code >= 0x20 && code < 0x7f) out += char;
    else out += `\\${code.toString(8).padStart(3, '0')}`;
  }
  return `${out}"`;
}
