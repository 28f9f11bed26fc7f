/** Chooses the layout, and puts the lesson editor beside it. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { useApp } from '../../core/appContext.tsx';
import { useIsOperatorView } from '../../core/disclosureContext.tsx';
import { keepFocus } from '../../core/focus/focusRecovery.ts';
import { useArrangement, useClusterKey } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { HasInspector } from '../../core/selection/inspectorContext.ts';
import { applyTheme } from '../../core/theme/applyTheme.ts';
import { onWindowChange } from '../../core/theme/windowSize.ts';
import { TextFormContext } from '../../core/views/textForm.ts';
import type { EmbedOptions } from '../../pages/embed/embedParams.ts';
import { DesktopLayout } from './desktop/DesktopLayout.tsx';
import { DrawnParts } from './parts/DrawnParts.tsx';
import { PhoneLayout } from './phone/PhoneLayout.tsx';
import { useFocusInView } from './useFocusInView.ts';
import { useKeyboardInset } from './useKeyboardInset.ts';
import styles from './Workspace.module.css';

/** Lazy-loaded: few pages are embedded, or drills. */
const EmbedLayout = lazyComponent(() => import('./EmbedLayout.tsx').then((module) => module.EmbedLayout), ChunkError);
const OperatorLayout = lazyComponent(() => import('./OperatorLayout.tsx').then((module) => module.OperatorLayout), ChunkError);

export function Workspace({ embed, editor }: { readonly embed: EmbedOptions | undefined; readonly editor: ReactNode }) {
  useFitToWindow();
  const isPhone = useArrangement((shown) => shown.isPhone);
  // Of a phone's grids, only the console's fits above a keyboard. The browser scrolls the others to their field.
  const hasKeyboard = useKeyboardInset(useArrangement((shown) => !shown.isPhone || shown.isConsoleOpen));
  const hasTerms = useArrangement(({ drawn }) => drawn.terms);
  // Used as a key, so that a new cluster remounts the layout and resets all component state.
  const clusterKey = useClusterKey();
  const isOperatorView = useIsOperatorView();
  const layout = useRef<HTMLDivElement>(null);
  const grid = useArrangement(({ phoneTab, isConsoleOpen }) => `${phoneTab} ${isConsoleOpen}`);
  useFocusInView(layout, `${clusterKey} ${grid}`);
  // An embed keeps the size that its host gives it, and a page above the keyboard must end there.
  const hasFixedHeight = embed !== undefined || hasKeyboard;
  return (
    <div className={styles.workspace}>
      {/* A phone has no room for the editor, which stays mounted for when the window grows again. */}
      <div className={styles.editor} hidden={isPhone}>
        {editor}
      </div>
      <div
        ref={layout}
        className={styles.layout}
        data-fixed-height={hasFixedHeight || undefined}
        data-one-hue={!hasTerms || undefined}
        data-keyboard={hasKeyboard || undefined}
      >
        <ErrorBoundary key={clusterKey}>
          <DrawnParts>
            <TextFormContext value={isPhone ? 'compact' : 'wide'}>
              {isOperatorView ? (
                <OperatorLayout isEmbedded={embed !== undefined} />
              ) : embed !== undefined ? (
                <EmbedLayout embed={embed} />
              ) : (
                <HasInspector value>{isPhone ? <PhoneLayout /> : <DesktopLayout />}</HasInspector>
              )}
            </TextFormContext>
          </DrawnParts>
        </ErrorBoundary>
      </div>
    </div>
  );
}

/** The arrangement, presentation mode and the scale depend on the window. */
function useFitToWindow(): void {
  const { arrangement, settings, tokens, scheduler } = useApp();
  useLayoutEffect(() => {
    const onResize = () => {
      // Before the new layout measures anything.
      applyTheme(document.documentElement, settings.getState(), tokens);
      keepFocus(() => flushSync(() => arrangement.refresh(true)));
      scheduler.invalidate();
    };
    arrangement.refresh(true);
    return onWindowChange(onResize);
  }, [arrangement, settings, tokens, scheduler]);
}
