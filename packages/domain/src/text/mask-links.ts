/** Mail programs wrap long lines anywhere, and quote the continuation. */
const wrap = String.raw`(?: ?\r?\n[> ]{0,20})?`;
const signature = String.raw`\.${wrap}(?:[\da-f]${wrap}){20}`;

/** Found by the token alone, because link scanners encode the rest of a URL. A token before `@` is a reply address. */
const signatures = new RegExp(
  String.raw`${signature}(?=\.(?:${wrap}\d){5})|(?<=t-\d{1,12})${signature}(?!@)`,
  'g',
);

/** Overwrites the signatures of personal links, with which a reader could act as their recipient. */
export const maskLinks = (text: string): string =>
  text.replace(signatures, (found) => found.replace(/[\da-f]/g, 'x'));
