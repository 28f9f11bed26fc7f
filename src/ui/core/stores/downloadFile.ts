/** Saves data as a file through the browser's downloads. */

/** @param data one byte per character */
export function bytesOf(data: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(data.length);
  for (let i = 0; i < data.length; i++) bytes[i] = data.charCodeAt(i);
  return bytes;
}

/** @param data one byte per character */
export function download(name: string, data: string): void {
  downloadBlob(name, new Blob([bytesOf(data)], { type: 'application/octet-stream' }));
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
