/** The entry point of the single file: unpacks the payload, and starts the page or shows a document. */
import type { Payload } from './payload.ts';

// The loader precedes the payload, so that it can report a truncated file.
document.addEventListener('DOMContentLoaded', () => {
  // `public/begin.js` removes this element if the browser is too old.
  const status = document.getElementById('opening');
  if (status === null) return;
  const packed = document.getElementById('payload')?.textContent ?? '';
  unpack(packed).then(
    (payload) => {
      status.remove();
      open(payload, packed);
    },
    () => {
      status.textContent = 'This file is incomplete or damaged. Download or copy it again. 文件不完整或已损坏，请重新下载或复制。';
    },
  );
});

async function unpack(base64: string): Promise<Payload> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return await new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip'))).json();
}

function open({ shell, script, style, documents }: Payload, packed: string): void {
  const path = new URLSearchParams(location.search).get('file');
  const html = Object.entries(documents).find(([name]) => name === path)?.[1];
  if (html !== undefined) {
    document.documentElement.replaceWith(new DOMParser().parseFromString(html, 'text/html').documentElement);
    document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
    return;
  }
  globalThis.etcdscopeFile = { html: shell.join(packed) };
  document.head.append(
    Object.assign(document.createElement('style'), { textContent: style }),
    Object.assign(document.createElement('script'), { textContent: script }),
  );
}
