/** Applies the setting that switches single-key shortcuts off (WCAG 2.1.4), to key presses and to the hints that name a key. */
import { useSettings } from '../hooks.ts';
import type { Settings } from '../stores/settings.ts';

/** A letter, a digit or a punctuation mark, alone or as the first of a list such as `1 – 3`. Space and the arrows are none. */
const SINGLE_KEY = /^[!-~](?: |$)/;

/** @param keys a pressed key, or the keys of a hint, separated by spaces */
export function areKeysEnabled({ hasSingleKeyShortcuts }: Pick<Settings, 'hasSingleKeyShortcuts'>, keys: string): boolean {
  return hasSingleKeyShortcuts || !SINGLE_KEY.test(keys);
}

interface KeyHints {
  /** @returns undefined if the keys are switched off */
  keysOf(keys: string | undefined): string | undefined;
  /** @returns a tooltip such as "Back to live (L)", without the key if that is switched off */
  titleOf(label: string, keys: string): string;
}

export function useKeyHints(): KeyHints {
  const hasSingleKeyShortcuts = useSettings((settings) => settings.hasSingleKeyShortcuts);
  const isEnabled = (keys: string) => areKeysEnabled({ hasSingleKeyShortcuts }, keys);
  return {
    keysOf: (keys) => (keys !== undefined && isEnabled(keys) ? keys : undefined),
    titleOf: (label, keys) => (isEnabled(keys) ? `${label} (${keys})` : label),
  };
}
