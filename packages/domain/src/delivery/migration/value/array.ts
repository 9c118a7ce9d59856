/** One-dimensional arrays as PostgreSQL prints them. Source: PostgreSQL documentation, "Array Input and Output Syntax". */

const needsQuotes = /^$|^null$|[{},"\\ \t\n\r\v\f]/i;

export const arrayText = (items: readonly string[]): string =>
  `{${items.map((item) => (needsQuotes.test(item) ? `"${item.replaceAll(/["\\]/g, '\\$&')}"` : item)).join(',')}}`;

/** Undefined for an array with NULLs, bounds or several dimensions. */
export const arrayItems = (text: string): string[] | undefined => {
  const items = [...text.matchAll(/"((?:[^"\\]|\\.)*)"|[^{},"]+/gs)].map(
    ([plain, quoted]) => quoted?.replaceAll(/\\(.)/gs, '$1') ?? plain,
  );
  return arrayText(items) === text ? items : undefined;
};
