/** An unused id made from the ASCII words of `text`. Text without any, such as a Chinese name, gives `fallback-1`. */
export const freeId = (text: string, fallback: string, taken: readonly { id: string }[]): string => {
  const slug = (
    text
      .normalize('NFKD')
      .replaceAll(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? []
  ).join('-');
  const base = (slug || fallback).slice(0, 40);
  const ids = new Set(taken.map(({ id }) => id));
  if (slug !== '' && !ids.has(base)) return base;
  let n = slug === '' ? 1 : 2;
  while (ids.has(`${base}-${n}`)) n += 1;
  return `${base}-${n}`;
};
