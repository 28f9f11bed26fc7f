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

/** Copies text that is in no field. The focus stays where it is. @returns whether that succeeded */
export async function copyTextToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Without the Clipboard API, a copy event can still supply the text.
    const onCopy = (event: ClipboardEvent) => {
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    document.addEventListener('copy', onCopy);
    const isCopied = document.execCommand('copy');
    document.removeEventListener('copy', onCopy);
    return isCopied;
  }
}
