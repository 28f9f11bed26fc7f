/**
 * Writes a fontconfig file that hides the machine's fonts from the test browser, so that layout tests do not depend on what is
 * installed. The only fallback for the page's bundled fonts is DejaVu, a wide family. Only Linux uses fontconfig; other systems
 * keep their fonts.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';

const DEJAVU = join(dirname(createRequire(import.meta.url).resolve('dejavu-fonts-ttf/package.json')), 'ttf');

/** @returns the environment variable that makes a browser use the configuration written to `folder` */
export function writeTestFontConfig(folder: string): { readonly FONTCONFIG_FILE: string } {
  mkdirSync(folder, { recursive: true });
  const file = resolve(folder, 'fonts.conf');
  writeFileSync(file, configuration([DEJAVU], resolve(folder, 'cache')));
  return { FONTCONFIG_FILE: file };
}

function configuration(folders: readonly string[], cache: string): string {
  const prefer = (generic: string, family: string) =>
    `  <alias binding="same"><family>${generic}</family><prefer><family>${family}</family></prefer></alias>`;
  return [
    '<?xml version="1.0"?>',
    '<!DOCTYPE fontconfig SYSTEM "urn:fontconfig:fonts.dtd">',
    '<fontconfig>',
    ...folders.map((folder) => `  <dir>${escapeXml(folder)}</dir>`),
    // The condensed, serif and math variants would otherwise match some weights or names.
    '  <selectfont><rejectfont><glob>*Condensed*</glob><glob>*Serif*</glob><glob>*Math*</glob></rejectfont></selectfont>',
    `  <cachedir>${escapeXml(cache)}</cachedir>`,
    ...['sans', 'sans-serif', 'serif', 'system-ui'].map((generic) => prefer(generic, 'DejaVu Sans')),
    prefer('monospace', 'DejaVu Sans Mono'),
    '</fontconfig>',
    '',
  ].join('\n');
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
