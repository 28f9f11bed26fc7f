/** Which files of a build are left out of precaching. */
import { expect, it } from 'vitest';
import { EDITOR_TOOLS_ENTRY, editorFilesOf } from '../../../scripts/build/editorTools.ts';

const moduleIds = ['/p/src/compiler/yaml.ts'];

it('finds the tools and the compiler worker', () => {
  const files = [
    { fileName: 'assets/page-1.js', moduleIds: ['/p/src/ui/learn/editor/loadEditorTools.ts'] },
    { fileName: 'assets/tools-1.js', facadeModuleId: `/p/${EDITOR_TOOLS_ENTRY}`, moduleIds },
    { fileName: 'assets/compilerWorker-1.js' },
  ];
  expect(editorFilesOf(files)).toEqual(['assets/tools-1.js', 'assets/compilerWorker-1.js']);
});

it('fails a build in which students would download the compiler', () => {
  expect(() => editorFilesOf([{ fileName: 'assets/page-1.js', moduleIds }])).toThrow('yaml.ts is in assets/page-1.js');
});
