/** Public API of the diagnosis of requests. */
export { servingMember } from './advice.ts';
export { diagnoseRequest } from './diagnoseRequest.ts';
export type * from './types.ts';
