/** Opens the browser's file picker and calls `take` unless it is cancelled. Must be called from a user gesture. */
export function chooseFile(take: (file: File) => void): void {
  openPicker(false, ([file]) => file !== undefined && take(file));
}

/** Like {@link chooseFile}, for any number of files. */
export function chooseFiles(take: (files: readonly File[]) => void): void {
  openPicker(true, take);
}

function openPicker(multiple: boolean, take: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = multiple;
  input.hidden = true;
  input.addEventListener('change', () => {
    take([...(input.files ?? [])]);
    input.remove();
  });
  input.addEventListener('cancel', () => input.remove());
  document.body.append(input);
  input.click();
}
