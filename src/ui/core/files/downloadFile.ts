/** Saves data as a file through the browser's downloads. */
import { octetsOf } from '../../../base/index.ts';

/** @param data one byte per character */
export function download(name: string, data: string): void {
  downloadBlob(name, new Blob([octetsOf(data)], { type: 'application/octet-stream' }));
}

export function downloadBlob(name: string, data: Blob): undefined {
  const url = URL.createObjectURL(data);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // The download has started by then. Without revoking, the blob would never be freed.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
