/** Saves a file through the browser's download. */
export const download = (name: string, content: BlobPart, type: string): void => {
  const href = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
};
