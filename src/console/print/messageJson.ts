/** Serializes a message as a JSON object keyed by its .proto field names. Shared by the encoding/json and protojson formats. */
import type { Bytes } from '../../base/index.ts';
import { type ProtoMessage, propertiesOf, type ResolvedField } from '../../engine/server/codec/descriptor.ts';

/** Omits fields with zero values. @param write serializes one value of a field */
export function messageJson<T>(
  message: ProtoMessage<T>,
  value: NoInfer<T>,
  write: (field: ResolvedField, value: unknown) => Bytes,
): Bytes {
  const properties = propertiesOf(message, value);
  const parts: Bytes[] = [];
  for (const field of message.fields) {
    const one = properties[field.property];
    if (one === undefined || one === field.zero || (Array.isArray(one) && one.length === 0)) continue;
    const text = Array.isArray(one) ? `[${one.map((item) => write(field, item)).join(',')}]` : write(field, one);
    if (text !== '{}' || !field.isSparse) parts.push(`"${field.name}":${text}`);
  }
  return `{${parts.join(',')}}`;
}
