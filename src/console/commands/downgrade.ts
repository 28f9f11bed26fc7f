/** The `downgrade` commands. */
import { utf8Decode, utf8Encode } from '../../base/index.ts';
import type { DowngradeRequest } from '../../engine/server/api/index.ts';
import type { ExitCode, Steps } from '../program/effects.ts';
import { openClient } from './clientSetup.ts';
import { type CommandContext, callOrExit, commandTimeout, display, exitWithUsage } from './commandHelpers.ts';

/** `downgrade validate TARGET_VERSION`. */
export function downgradeValidate(context: CommandContext): Steps<ExitCode> {
  return downgradeTo(context, 'validate');
}

/** `downgrade enable TARGET_VERSION`. */
export function downgradeEnable(context: CommandContext): Steps<ExitCode> {
  return downgradeTo(context, 'enable');
}

/** `downgrade cancel`; arguments are ignored. */
export function downgradeCancel(context: CommandContext): Steps<ExitCode> {
  return callAndPrint(context, { type: 'downgrade', action: 'cancel', version: '' });
}

function* downgradeTo(context: CommandContext, action: 'validate' | 'enable'): Steps<ExitCode> {
  const [version, ...more] = context.args;
  if (version === undefined) return yield* exitWithUsage(context, 'TARGET_VERSION not provided');
  if (more.length > 0) return yield* exitWithUsage(context, 'too many arguments');
  if (version === '') return yield* exitWithUsage(context, 'target version not provided');
  return yield* callAndPrint(context, { type: 'downgrade', action, version: utf8Decode(version) });
}

function* callAndPrint(context: CommandContext, request: DowngradeRequest): Steps<ExitCode> {
  const timeout = commandTimeout(context);
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const response = yield* callOrExit(client.value, request, timeout);
  if (!response.ok) return response.error;
  const simple = `Downgrade ${request.action} success, cluster version ${utf8Encode(response.value.version)}\n`;
  return yield* display(response.value, client.value, simple);
}
