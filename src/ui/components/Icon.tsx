/** Inline SVG icons in the current text colour: 16 px for controls, 18 px for the quick actions. */

const LINES = {
  search: 'M11.5 7a4.5 4.5 0 1 1-9 0a4.5 4.5 0 0 1 9 0M10.3 10.3L14 14',
  link: 'M6 10l4-4M7 4.2l1-1a3.2 3.2 0 0 1 4.8 4.8l-1 1M9 11.8l-1 1A3.2 3.2 0 0 1 3.2 8l1-1',
  help: 'M6 6a2 2 0 1 1 2.6 2c-.5.2-.6.6-.6 1.3M8 12v.1',
  down: 'M4 6l4 4 4-4',
  previous: 'M10 3.5L5.5 8l4.5 4.5',
  next: 'M6 3.5L10.5 8L6 12.5',
  close: 'M4 4l8 8M12 4l-8 8',
  minus: 'M3.5 8h9',
  plus: 'M3.5 8h9M8 3.5v9',
  check: 'M3 8.4l3.4 3.4L13 4.6',
  send: 'M8 10V2.5M5 5l3-3l3 3M3 8.5v5h10v-5',
  download: 'M8 2.5V10M5 7l3 3l3-3M3 13.5h10',
  mark: 'M4.5 2.5h7v11L8 10.7l-3.5 2.8z',
  history: 'M2.6 9.5A5.6 5.6 0 1 0 3 5.5M2.5 2.5v3.2h3.2M8 5.2V8l2 1.4',
  again: 'M2.6 9.5A5.6 5.6 0 1 0 3 5.5M2.5 2.5v3.2h3.2',
  undo: 'M5.5 3L2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7',
  maximize: 'M9.5 3H13v3.5M13 3L9.3 6.7M6.5 13H3V9.5M3 13l3.7-3.7',
  restore: 'M13 6.5H9.5V3M9.5 6.5l4-4M3 9.5h3.5V13M6.5 9.5l-4 4',
  menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
  more: 'M3.5 8h.1M8 8h.1M12.5 8h.1',
  pause: 'M5 3v10M11 3v10',
} as const;

const SOLID = {
  back: 'M10.5 3.5L4 8l6.5 4.5z M13 3.5v9',
  play: 'M4.5 3l8.5 5-8.5 5z',
  step: 'M5.5 3.5L12 8l-6.5 4.5z M3 3.5v9',
  live: 'M3 3.5L9 8l-6 4.5zM12.5 3v10',
} as const;

const ACTIONS = {
  stop: 'M3 12.6L2.2 5.8L6 8.6L9 4L12 8.6L15.8 5.8L15 12.6Z M2.5 16L15.5 2.5',
  cut: 'M6 5.8a2 2 0 1 1-4 0a2 2 0 1 1 4 0M6 12.2a2 2 0 1 1-4 0a2 2 0 1 1 4 0M5.4 6.9L15 13.4M5.4 11.1L15 4.6',
  split: 'M9 1.5V16.5 M5.7 9a2.1 2.1 0 1 1-4.2 0a2.1 2.1 0 1 1 4.2 0 M16.5 9a2.1 2.1 0 1 1-4.2 0a2.1 2.1 0 1 1 4.2 0',
  heal: 'M5.5 9H12.5 M5.5 9a2.1 2.1 0 1 1-4.2 0a2.1 2.1 0 1 1 4.2 0 M16.7 9a2.1 2.1 0 1 1-4.2 0a2.1 2.1 0 1 1 4.2 0',
  put: 'M3.5 2.8H14.5A1.5 1.5 0 0 1 16 4.3V10.7A1.5 1.5 0 0 1 14.5 12.2H8.5L5 15.6V12.2H3.5A1.5 1.5 0 0 1 2 10.7V4.3A1.5 1.5 0 0 1 3.5 2.8Z M6 6.2H12M6 9H12',
  faults: 'M10.3 1.8L3.8 10.2H8.6L7.7 16.2L14.2 7.8H9.4Z',
  resume: 'M5.4 3.4L14 9L5.4 14.6Z',
  send: 'M3.5 3.8L11 9L3.5 14.2Z M14.5 3.8V14.2',
  start: 'M9 2.5V8.5M5.2 4.8A6 6 0 1 0 12.8 4.8',
} as const;

export type IconName = keyof typeof LINES | keyof typeof SOLID;
export type ActionBarIconName = keyof typeof ACTIONS;

const STROKE_WIDTHS: Partial<Record<IconName, number>> = { pause: 2.4, more: 2.4, previous: 1.8, next: 1.8 };

export function Icon({ name }: { readonly name: IconName }) {
  const solid = name in SOLID;
  const path = { ...LINES, ...SOLID }[name];
  return (
    <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false" data-icon={name}>
      <path
        d={path}
        fill={solid ? 'currentColor' : 'none'}
        stroke="currentColor"
        strokeWidth={STROKE_WIDTHS[name] ?? 1.5}
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  );
}

export function ActionBarIcon({ name }: { readonly name: ActionBarIconName }) {
  return (
    <svg viewBox="0 0 18 18" width="18" height="18" aria-hidden="true" focusable="false">
      <path d={ACTIONS[name]} fill="none" stroke="currentColor" strokeWidth={1.7} strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}
