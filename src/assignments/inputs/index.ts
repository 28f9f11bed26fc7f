/** The reader of a teacher's inputs. It has its own index, so that the workers' bundle gets none of its libraries. */
export { isSystemFile } from './folder.ts';
export { type Input, inputOfText } from './input.ts';
export { readInputs } from './readInputs.ts';
