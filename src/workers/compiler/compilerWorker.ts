/** The entry of the compiler worker. It is not a role of `entry.ts`, which every visitor downloads. */

import { expose } from 'comlink';
import { writeRunAsLesson } from '../../compiler/index.ts';
import { createCompilerHandler } from './createCompilerHandler.ts';
import { CONVERTER_NAME, type CompilerRequest } from './protocol.ts';

const handle = createCompilerHandler((reply) => postMessage(reply));
if (self.name === CONVERTER_NAME) expose(writeRunAsLesson);
else addEventListener('message', ({ data }: MessageEvent<CompilerRequest>) => handle(data));
