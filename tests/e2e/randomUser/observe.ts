/** Runs in the page after each step: lets frames pass, and reads all that the checks and the next step need in one round trip. */
import type {} from '../../../src/ui/app/scriptingApi.ts';

export interface Control {
  /** Role and label, with a number if several have the same. */
  readonly name: string;
  readonly kind: 'prompt' | 'field' | 'slider' | 'button';
  readonly isFocusable: boolean;
  /** The region, dialog or menu that contains it. */
  readonly group: string;
  /** A point at which nothing covers it. */
  readonly x: number;
  readonly y: number;
}

export interface Observation {
  readonly controls: readonly Control[];
  /** The name of the focused element; '' for the body. */
  readonly focus: string;
  readonly isAnswerFocused: boolean;
  readonly overflowPx: number;
  /** The window is so low that the page scrolls. */
  readonly canScroll: boolean;
  readonly failure: string;
  /** Playhead and trace hash. */
  readonly position: string;
  /** Since the previous observation. */
  readonly startedRuns: number;
  readonly openRuns: number;
  /** Executed and pending requests that contain the marker. */
  readonly requestCount: number;
  readonly isRequestPending: boolean;
  /** The latest virtual time, in microseconds. */
  readonly live: number;
  /** The page has said why a command was not sent, or has left it in the prompt. */
  readonly isRefused: boolean;
  /** The command has started, and so is in the scrollback. */
  readonly isEchoed: boolean;
  readonly isPromptBusy: boolean;
  readonly canGoBack: boolean;
  readonly canGoForward: boolean;
}

interface ObserveOptions {
  readonly frameCount: number;
  /** A run that is playing does so at this speed. */
  readonly speed: number | undefined;
  /** A word that only the latest command contains. */
  readonly marker: string | undefined;
  readonly maxRuns: number;
}

declare global {
  interface Window {
    /** The elements of the latest observation's controls, by name. */
    controls: Map<string, HTMLElement>;
  }
}

export async function observe({ frameCount, speed, marker, maxRuns }: ObserveOptions): Promise<Observation> {
  const CONTROLS =
    'button, a[href^="#"], input, textarea, select, summary, label, td[data-index], [tabindex="0"], [role="button"], [role="option"], [role^="menuitem"]';
  const PANE = '[data-pane][data-active]';
  const { work } = window;

  function nameOf(element: Element): string {
    if (kindOf(element) === 'prompt') return 'prompt';
    const label = element.ariaLabel || element.textContent || element.getAttribute('title') || '';
    return `${element.role ?? element.localName} ${label.replace(/\s+/g, ' ').slice(0, 40)}`.trim();
  }
  function kindOf(element: Element): Control['kind'] {
    if (element.matches(`${PANE} input`)) return 'prompt';
    if (element.matches('[role="slider"], [role="separator"], [type="range"], [data-stage-member]')) return 'slider';
    return element.matches('select, :read-write:not([data-pane] *)') ? 'field' : 'button';
  }
  function visibleControls(): Control[] {
    window.controls = new Map();
    return [...document.querySelectorAll<HTMLElement>(CONTROLS)].flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const x = Math.round(left + width / 2);
      const y = Math.round(top + height / 2);
      if (width < 2 || element.matches(':disabled') || !element.contains(document.elementFromPoint(x, y))) return [];
      const label = nameOf(element);
      let name = label;
      for (let count = 2; window.controls.has(name); count++) name = `${label} #${count}`;
      window.controls.set(name, element);
      const group = element.closest<HTMLElement>('[data-region], dialog, [role="dialog"], [role="menu"]');
      return [
        {
          name,
          kind: kindOf(element),
          isFocusable: element.tabIndex >= 0 || element.hasAttribute('tabindex'),
          group: group ? (group.dataset.region ?? 'popup') : '',
          x,
          y,
        },
      ];
    });
  }

  const playedRun = speed === undefined ? undefined : window.etcdscope?.run();
  const chosenSpeed = playedRun?.state().speed;
  if (speed !== undefined) playedRun?.setSpeed(speed);
  const tick = () => window.tick(() => work.startedRuns > maxRuns);
  // A new page defers some of its start by a few frames.
  for (let frame = 0; frame < frameCount || performance.now() < 800; frame++) await tick();
  // The page recovers a lost focus in the next frame.
  if (document.activeElement === document.body) await tick();
  if (chosenSpeed !== undefined && playedRun?.state().speed === speed) playedRun?.setSpeed(chosenSpeed);

  const run = window.etcdscope?.run();
  const actions = run ? [...run.journal().map(({ action }) => action), ...run.pendingActions()] : [];
  const hasMarker = (text: string | null | undefined) => marker !== undefined && text?.includes(marker) === true;
  const prompt = document.querySelector<HTMLInputElement>(`${PANE} input`);
  const client = Number(document.querySelector<HTMLElement>(`${PANE} [data-client][aria-selected="true"]`)?.dataset.client);
  const lines = [...document.querySelectorAll(`${PANE} [role="log"] [data-kind]`)];
  const { activeElement, body, documentElement } = document;
  const root = document.getElementById('root') ?? body;
  const { canGoBack, canGoForward } = Reflect.get(window, 'navigation');
  const { startedRuns, openRuns } = work;
  work.startedRuns = 0;
  return {
    controls: visibleControls(),
    focus: activeElement === null || activeElement === body ? '' : nameOf(activeElement),
    isAnswerFocused: activeElement?.matches('[data-answer]') === true,
    overflowPx: Math.max(...[documentElement, root].map((box) => box.scrollWidth - box.clientWidth)),
    canScroll: root.scrollHeight > root.clientHeight,
    failure: run?.state().failure ?? '',
    position: `${run?.playhead()} ${run?.traceHash()}`,
    startedRuns,
    openRuns,
    requestCount: actions.filter((action) => hasMarker(JSON.stringify(action))).length,
    isRequestPending: hasMarker(JSON.stringify(run?.pendingActions())),
    live: run?.live() ?? 0,
    isRefused:
      hasMarker(prompt?.value) ||
      run?.frame().faults.pausedClients.includes(client) ||
      lines.slice(0, -1).some((line) => hasMarker(line.textContent)) ||
      document.querySelector('[data-tone="refused"]') !== null,
    isEchoed: lines.some((line) => hasMarker(line.textContent)),
    isPromptBusy: prompt?.dataset.waiting !== undefined,
    canGoBack,
    canGoForward,
  };
}
