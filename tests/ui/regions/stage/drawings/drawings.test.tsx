// @vitest-environment happy-dom
/**
 * Compares the stage with its stored drawings, which `npm run drawings` renews. A drawing is the stage's DOM in a `foreignObject`,
 * with the canvas recorded as SVG. The stage measures text from font tables, so no installed font affects it.
 *
 * @module-tag long
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { domAnimation, LazyMotion, MotionConfig } from 'framer-motion';
import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadMessages, nameClients } from '../../../../../src/i18n/index.ts';
import { DrawnParts } from '../../../../../src/ui/app/layouts/parts/DrawnParts.tsx';
import { type CanvasRecorder, createCanvasRecorder } from '../../../../../src/ui/components/image/canvasRecorder.ts';
import { AppProvider, createAppServices, MessagesProvider } from '../../../../../src/ui/core/appContext.tsx';
import { PageDisclosure } from '../../../../../src/ui/core/disclosureContext.tsx';
import { isComponentLoading } from '../../../../../src/ui/core/lazy/lazyComponent.tsx';
import { hasPendingQuery } from '../../../../../src/ui/core/playhead/useHistoryQuery.ts';
import { createSettings } from '../../../../../src/ui/core/stores/settings.ts';
import { createTestRoot } from '../../../testRoot.ts';
import { markupOf } from './markup.ts';
import { openScene, SCENES, type Scene } from './scenes.ts';

/** The stage's box and `--member-radius`, px. */
const SCREENS = {
  laptop: { width: 683, height: 460, radius: 56 },
  projector: { width: 678, height: 500, radius: 70 },
  phone: { width: 390, height: 332, radius: 42 },
};

const STAGE = 'src/ui/regions/stage';
const TOKENS = 'src/ui/components/styles/tokens.css';
const CSS_MODULES = readdirSync(STAGE, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.module.css') && !file.startsWith('menus'))
  .sort()
  .map((file) => ({ path: resolve(STAGE, file), prefix: `${basename(file, '.module.css')}-` }));

// The modules share class names. Unlike the build's hash, a prefix stays the same when its file is edited.
for (const { path, prefix } of CSS_MODULES)
  vi.doMock(path, () => ({ default: new Proxy({}, { get: (_, name) => prefix + String(name) }) }));
const { Stage } = await import('../../../../../src/ui/regions/stage/Stage.tsx');

/** Gives the document the tokens and the stage's box of a screen. */
function emulate(screen: Scene['screen']): void {
  const { width, height, radius } = SCREENS[screen];
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(width);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(height);
  document.head.innerHTML = `<style>${readFileSync(TOKENS, 'utf8').replace(/\s+/g, ' ')}</style>`;
  document.documentElement.dataset.mode = screen === 'projector' ? 'projector' : 'desktop';
  document.documentElement.dataset.widthBelow = '1600';
  document.documentElement.style.setProperty('--member-radius', `${radius}`);
}

/** Returns a function that lists what a canvas shows. */
function recordCanvases() {
  const recorders = new Map<Element, CanvasRecorder>();
  vi.stubGlobal('Worker', undefined); // so the main thread paints
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockImplementation(function (this: Element) {
    const recorder = recorders.get(this) ?? createCanvasRecorder();
    recorders.set(this, recorder);
    return recorder.context as never; // the spy has the type of the last overload
  });
  return (canvas: Element) => recorders.get(canvas)?.parts() ?? [];
}

/** Waits until nothing is loading and `read` has returned the same text for a few frames. */
async function settled(read: () => string, isLoading: () => boolean): Promise<string> {
  let text = '';
  for (let stillFrames = 0; stillFrames < 3;) {
    await act(() => new Promise(requestAnimationFrame));
    const next = isLoading() ? '' : read();
    stillFrames = next !== '' && next === text ? stillFrames + 1 : 0;
    text = next;
  }
  return text;
}

async function draw(scene: Scene): Promise<string> {
  const { screen, language = 'en', clientNames = [], showsMoveButtons = false } = scene;
  emulate(screen);
  const paintedOn = recordCanvases();
  const messages = await loadMessages(language);
  const clientName = nameClients(messages, new Map(clientNames.map((name, i) => [i + 1, name])));
  const run = openScene(scene);
  onTestFinished(run.dispose);
  const settings = createSettings(undefined, { hall: screen === 'projector', language });
  const app = createAppServices(document.documentElement, settings, run, () => run);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  app.stageTool.setState({ showsMoveButtons });
  const page = document.createElement('body');
  page.lang = language;
  page.toggleAttribute('data-one-hue', !app.arrangement.getState().drawn.terms);
  const root = createTestRoot(page);
  act(() =>
    root.render(
      <AppProvider app={app}>
        <MessagesProvider messages={{ ...messages, clientName }}>
          <LazyMotion features={domAnimation}>
            <MotionConfig skipAnimations>
              <PageDisclosure>
                <DrawnParts>
                  <Stage hasMiniLogs />
                </DrawnParts>
              </PageDisclosure>
            </MotionConfig>
          </LazyMotion>
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  const markup = await settled(
    () => markupOf(page, paintedOn),
    () => isComponentLoading() || hasPendingQuery(run),
  );
  const { width, height } = SCREENS[screen];
  // They would otherwise depend on the window in which the drawing is opened.
  const fontSizes = [0, 1, 2, 3].map((step) => `--fs-${step}: ${app.tokens.text(`--fs-${step}`)}`).join('; ');
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" data-mode="${app.root.dataset.mode}" style="${fontSizes}">
<style>@import "stage.css";</style>
<foreignObject width="100%" height="100%">
${markup}
</foreignObject>
</svg>
`;
}

test.each(Object.entries(SCENES))('the stage matches its drawing: %s', async (name, scene) => {
  await expect(await draw(scene)).toMatchFileSnapshot(`recorded/${name}.svg`, 'renew with `npm run drawings`');
});

test('the drawings have the stage’s styles', async () => {
  const project = '../../../../../..';
  const font = (family: string, id: string) =>
    `@font-face { font-family: "${family}"; font-weight: 100 900; src: url("${project}/node_modules/@fontsource-variable/${id}/files/${id}-latin-wght-normal.woff2"); }`;
  const sheet = [
    '/* Written by `npm run drawings`. */',
    `@import "${project}/${TOKENS}";`,
    `@import "${project}/src/ui/components/styles/base.css";`,
    font('Inter Variable', 'inter'),
    font('JetBrains Mono Variable', 'jetbrains-mono'),
    ...CSS_MODULES.map(({ path, prefix }) =>
      readFileSync(path, 'utf8')
        .replace(/\/\*.*?\*\/\s*/gs, '')
        .replace(/\.(?=[a-z])/g, `.${prefix}`),
    ),
  ];
  await expect(sheet.join('\n')).toMatchFileSnapshot('recorded/stage.css', 'renew with `npm run drawings`');
});
