/** Saves text as a download. */
export function saveText(name: string, text: BlobPart, type: string): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  saveFrom(url, name);
  // The browser keeps the data after the click, so the URL can be released.
  setTimeout(() => URL.revokeObjectURL(url), 0);
}

/** Downloads `url` and saves it as a file called `name`. */
export function saveFrom(url: string, name: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}
