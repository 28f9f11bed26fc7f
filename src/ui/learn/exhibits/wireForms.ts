/** A request and its response in both protocols, with their sizes. */
import { fail, ok, type Result, utf8Encode } from '../../../base/index.ts';
import { describeApiError, type GrpcMessage, requestForms, responseForms } from '../../../console/index.ts';
import type { Exchange } from '../../../workers/index.ts';

export interface WireMessage {
  readonly json: string;
  readonly grpc: GrpcMessage;
  /** In bytes: the HTTP body, and the gRPC message with its prefix. */
  readonly sizes: Readonly<Record<'json' | 'grpc', number>>;
}

export interface WireForms {
  readonly paths: Readonly<Record<'json' | 'grpc', string>>;
  readonly request: WireMessage;
  readonly response: WireMessage;
}

/** Fails with etcd's error message. The exchange is a put or a get. */
export function wireForms({ request, outcome }: Exchange): Result<WireForms, string> {
  if (outcome.type !== 'ok') return fail(outcome.type === 'error' ? describeApiError(outcome.error).text : outcome.type);
  const { json, grpc } = requestForms(request, []);
  const { response } = outcome;
  if (json === undefined || grpc === undefined || (response.type !== 'put' && response.type !== 'range')) return fail(request.type);
  return ok({
    paths: { json: json.path, grpc: grpc.path },
    request: withSizes({ json: json.body, grpc }),
    response: withSizes(responseForms(response)),
  });
}

function withSizes({ json, grpc }: Omit<WireMessage, 'sizes'>): WireMessage {
  return { json, grpc, sizes: { json: utf8Encode(json).length, grpc: grpc.framed.length } };
}
