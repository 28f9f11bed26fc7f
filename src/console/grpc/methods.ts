/** Maps gRPC method paths to the gateway's handlers (etcd-io/etcd:api/etcdserverpb/rpc.proto, v3lock.proto, v3election.proto). */
import { GRPC_METHODS } from '../../engine/server/api/index.ts';
import { CONCURRENCY_METHODS, type ConcurrencyMethod } from '../gateway/lockAndElectionServices.ts';
import { UNARY_METHODS, type UnaryWireRequest } from '../gateway/requestRoutes.ts';

/** By gRPC's path: `/etcdserverpb.KV/Put`. */
export const GRPC_UNARY: ReadonlyMap<string, UnaryWireRequest['type']> = new Map(
  [...UNARY_METHODS.values()].map((type) => [`/etcdserverpb.${GRPC_METHODS[type]}`, type]),
);
/** Derived from the gateway's paths: `/lock/unlock` becomes `/v3lockpb.Lock/Unlock`. */
export const GRPC_CONCURRENCY: ReadonlyMap<string, ConcurrencyMethod> = new Map(
  [...CONCURRENCY_METHODS].map(([path, method]) => {
    const [, service = '', name = ''] = path.split('/');
    return [`/v3${service}pb.${capitalize(service)}/${capitalize(name)}`, method];
  }),
);

/** All services: those of the methods above, plus the streaming-only Watch and the health service. */
const SERVICES: ReadonlySet<string | undefined> = new Set([
  'etcdserverpb.Watch',
  'grpc.health.v1.Health',
  ...[...GRPC_UNARY.keys(), ...GRPC_CONCURRENCY.keys()].map((path) => path.split('/')[1]),
]);

function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/** Returns grpc-go's error message for an unknown method path. */
export function describeUnknownMethod(path: string): string {
  const [, service = '', method = ''] = /^\/(.*)\/([^/]*)$/.exec(path) ?? [];
  if (service === '') return `malformed method name: "${path}"`;
  return SERVICES.has(service) ? `unknown method ${method} for service ${service}` : `unknown service ${service}`;
}
