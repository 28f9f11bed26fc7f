/** Opens a client, makes one call within the command timeout, and prints the response. */
import type { UnaryRequest } from '../../engine/server/api/index.ts';
import type { PrintedResponse } from '../print/printable.ts';
import type { ExitCode, Steps } from '../program/effects.ts';
import { openClient } from './clientSetup.ts';
import { type CommandContext, callOrExit, commandTimeout, display } from './commandHelpers.ts';

type PrintedRequest = Extract<UnaryRequest, { type: PrintedResponse['type'] }>;

export function* callAndDisplay(context: CommandContext, request: PrintedRequest): Steps<ExitCode> {
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const response = yield* callOrExit(client.value, request, commandTimeout(context));
  return response.ok ? yield* display(response.value, client.value) : response.error;
}
