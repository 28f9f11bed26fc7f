/** Opens the browser's file picker and calls `onChoose` unless it is cancelled. Must be called from a user gesture. */
export function chooseFile(onChoose: (file: File) => void): void {
  openPicker({}, ([file]) => file !== undefined && onChoose(file));
}

/** Like {@link chooseFile}, for any number of files. */
export function chooseFiles(onChoose: (files: readonly File[]) => void): void {
  openPicker({ multiple: true }, onChoose);
}

/** Like {@link chooseFile}, for the files of a folder at any depth. */
export function chooseFolder(onChoose: (files: readonly File[]) => void): void {
  openPicker({ webkitdirectory: true }, onChoose);
}

function openPicker(options: { multiple?: boolean; webkitdirectory?: boolean }, onChoose: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  Object.assign(input, options);
  input.hidden = true;
  input.addEventListener('change', () => {
    onChoose([...(input.files ?? [])]);
    input.remove();
  });
  input.addEventListener('cancel', () => input.remove());
  document.body.append(input);
  input.click();
}
