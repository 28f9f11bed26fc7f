/** Selects a field's text and copies it to the clipboard. @returns whether that succeeded */
export async function copyFieldToClipboard(field: HTMLInputElement | HTMLTextAreaElement | null): Promise<boolean> {
  field?.select();
  try {
    await navigator.clipboard.writeText(field?.value ?? '');
    return true;
  } catch {
    // Plain http has no Clipboard API, but the browser may still copy the selection.
    return document.execCommand('copy');
  }
}
