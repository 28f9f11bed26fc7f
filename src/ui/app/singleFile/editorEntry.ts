/** The script in the single file's `#editor-payload`. It passes the lesson editor's tools to `loadEditorTools`. */
import * as tools from '../../learn/editor/tools/index.ts';

globalThis.etcdscopeEditorTools = tools;
