// @vitest-environment happy-dom
/** The state of components that a reload keeps. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { KeptDetails } from '../../../src/ui/components/KeptDetails.tsx';
import { AppProvider, type AppServices } from '../../../src/ui/core/appContext.tsx';
import { keptStateOf, useKeptFlag, useKeptState } from '../../../src/ui/core/keptState.ts';
import { createTestRoot } from '../testRoot.ts';

function Choices({ scope }: { readonly scope: number }) {
  const [fold, setFold] = useKeptState<string | undefined>('fold', 'first');
  const [isSet, set] = useKeptFlag('flag', scope);
  function choose(): void {
    setFold(undefined);
    set();
  }
  return (
    <KeptDetails stateName="details">
      <button type="button" onClick={choose}>{`${fold} ${isSet}`}</button>
    </KeptDetails>
  );
}

/** @param before the page that is reloaded */
function openPage(before?: AppServices) {
  const app = { runs: createStore(() => ({})) } as unknown as AppServices; // it serves only as a key
  if (before !== undefined) keptStateOf(app).restore(JSON.parse(JSON.stringify(keptStateOf(before).values())));
  const element = document.createElement('div');
  const root = createTestRoot(element);
  const show = (scope: number | undefined) =>
    act(() => root.render(<AppProvider app={app}>{scope !== undefined && <Choices scope={scope} />}</AppProvider>));
  show(1);
  return { app, element, show };
}

function reloadAfterChoices() {
  const { app, element } = openPage();
  act(() => {
    element.querySelector('button')?.click();
    const details = element.querySelector('details');
    details?.setAttribute('open', '');
    details?.dispatchEvent(new Event('toggle'));
  });
  return openPage(app);
}

it('returns after a reload, also if it is undefined', () => {
  const { element } = reloadAfterChoices();
  expect([element.textContent, element.querySelector('details')?.open]).toEqual(['undefined true', true]);
});

it('keeps a flag only in its scope', () => {
  const { element, show } = reloadAfterChoices();
  show(2);
  expect(element.textContent).toBe('undefined false');
});

it('outlasts a remount while the page starts, and then ends with its component', () => {
  const { app, element, show } = reloadAfterChoices();
  show(undefined);
  show(1);
  expect(element.textContent).toBe('undefined true');
  keptStateOf(app).forgetRestored();
  show(undefined);
  expect(keptStateOf(app).values()).toEqual({});
  show(1);
  expect(element.textContent).toBe('first false');
});
