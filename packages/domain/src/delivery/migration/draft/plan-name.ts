export const planName = (name: string, taken: ReadonlySet<string>): string => {
  const base =
    name
      .replaceAll(/[^\p{L}\p{N}._-]/gu, '-')
      .replace(/^[._-]+/, '')
      .slice(0, 50) || 'table';
  let free = base;
  for (let n = 2; taken.has(free); n += 1) free = `${base}-${n}`;
  return free;
};
