/** A space separates Chinese names, but is part of `Li Wei` and of the padded `王 芳`. */
const separator = /[\n\t,，、;；]|(?<=\p{sc=Han}{2})\s+(?=\p{sc=Han})|(?<=\p{sc=Han})\s+(?=\p{sc=Han}{2})/u;

export const splitNames = (text: string): string[] =>
  text
    .split(separator)
    .map((name) => name.trim())
    .filter(Boolean);
