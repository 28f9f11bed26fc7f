/**
 * Chooses the browser tests for a change. Every spec loads the whole page, so imports cannot tell which of them matter. Instead,
 * the first comment of a spec names the folders and files that it tests, each after `@covers`.
 *
 * A changed file selects the specs that cover it. If none does, a file of the interface stands for the files that import it. Any
 * other input of the page selects the specs of the main flows.
 */
import { type DependencyGraph, dependentsOf, reachedFrom } from './affectedTests.ts';
import { BROWSER_TESTS } from './reports.ts';

const SPEC_FILE = new RegExp(`^${BROWSER_TESTS}/.*\\.spec\\.ts$`);
const INTERFACE = 'src/ui/';
const PAGE_INPUT = /^(src\/(?!cli\/)|public\/|scripts\/build\/|(index\.html|package(-lock)?\.json|(vite|playwright)\.config\.ts)$)/;

export interface Spec {
  readonly file: string;
  readonly covers: readonly string[];
  readonly hasMainFlow: boolean;
}

export function specsAmong(modules: ReadonlyMap<string, string>): readonly Spec[] {
  return [...modules]
    .filter(([file]) => SPEC_FILE.test(file))
    .map(([file, text]) => ({
      file,
      covers: [...text.matchAll(/@covers (\S+)/g)].map(([, path = '']) => path),
      hasMainFlow: /\bMAIN_FLOW\b/.test(text),
    }));
}

export function specsCovering(specs: readonly Spec[], file: string): readonly Spec[] {
  return specs.filter(({ covers }) => covers.some((path) => file === path || file.startsWith(`${path}/`)));
}

export function affectedSpecs(graph: DependencyGraph, specs: readonly Spec[], changed: readonly string[]): readonly string[] {
  const chosen = new Set<Spec>();
  const files = new Set(changed.filter((file) => !(file.startsWith('src/') && file.endsWith('.md'))));
  // The iteration also visits the files that it adds.
  for (const file of files) {
    const covering = specsCovering(specs, file);
    for (const spec of covering) chosen.add(spec);
    if (covering.length > 0 || !PAGE_INPUT.test(file)) continue;
    const importers = file.startsWith(INTERFACE) ? dependentsOf(graph, file).filter((each) => each.startsWith(INTERFACE)) : [];
    for (const importer of importers) files.add(importer);
    if (importers.length === 0) for (const spec of specs) if (spec.hasMainFlow) chosen.add(spec);
  }
  const changedTests = changed.filter((file) => file.startsWith('tests/'));
  const reached = reachedFrom(graph, changedTests, (file) => file.startsWith('tests/'));
  return specs.filter((spec) => chosen.has(spec) || reached.has(spec.file)).map(({ file }) => file);
}
