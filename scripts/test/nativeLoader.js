/**
 * Lets Node import the project's sources in unit tests: `node --import ./scripts/test/nativeLoader.js`. It strips types and
 * otherwise leaves the code as it is. The alternatives slow hot loops: Vite's module runner turns every use of an import into a
 * property lookup, and tsx defines the `name` of every closure that is created.
 */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

process.setSourceMapsEnabled(true);
registerHooks({ load });

/** Stands in for a CSS module: each class is named as in the source. */
const CLASS_NAMES = "export default new Proxy({}, { get: (_, name) => (typeof name === 'string' ? name : undefined) });";

/** Node's module hook. Besides TypeScript, it supports the imports that Vite adds: JSON, CSS, `?raw`, `?url` and `?worker&url`. */
function load(url, context, nextLoad) {
  if (!url.startsWith('file:')) return nextLoad(url, context);
  const path = fileURLToPath(url);
  const read = () => readFileSync(path, 'utf8');
  const loaded = (source, format = 'module') => ({ format, source, shortCircuit: true });
  if (url.endsWith('?raw')) return loaded(`export default ${JSON.stringify(read())};`);
  if (/[?&]url$/.test(url)) return loaded(`export default ${JSON.stringify(path)};`);
  if (path.endsWith('.css')) return loaded(CLASS_NAMES);
  if (path.endsWith('.json')) return loaded(read(), 'json');
  return /\.tsx?$/.test(path) ? loaded(compile(read(), path, url)) : nextLoad(url, context);
}

function compile(text, path, url) {
  const options = { tsconfig: false, sourcemap: true, typescript: { onlyRemoveTypeImports: true }, jsx: { runtime: 'automatic' } };
  const { code, map, errors } = transformSync(path, text, options);
  if (errors.length > 0) throw errors[0];
  const encoded = Buffer.from(JSON.stringify({ ...map, sources: [url], sourcesContent: undefined })).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${encoded}`;
}
