/** The entry of the compiler worker. It is not a role of `entry.ts`, which every visitor downloads. */
import { createCompilerHandler } from './createCompilerHandler.ts';
import type { CompilerRequest } from './protocol.ts';

const handle = createCompilerHandler((reply) => postMessage(reply));
addEventListener('message', ({ data }: MessageEvent<CompilerRequest>) => handle(data));
