export type Person = { id: string; name: string };

/** `@` after a Latin letter is part of an email address. Chinese text has no space before it. */
const at = /(?<![\w.+-])[@＠]/g;

/** The unfinished mention before the caret: where its `@` is, and what follows it. */
export const mentionAt = (text: string, caret: number): { start: number; query: string } | undefined => {
  const before = text.slice(0, caret);
  const start = [...before.matchAll(at)].at(-1)?.index;
  if (start === undefined) return undefined;
  const query = before.slice(start + 1);
  return /^\S{0,30}$/.test(query) ? { start, query } : undefined;
};

const startsWith = (text: string, word: string): boolean =>
  text.startsWith(word) && !(/\w$/.test(word) && /^[\w-]/.test(text.slice(word.length)));

/** Who is mentioned by name or id. The longest name wins; of namesakes, the one who was `picked` from the list. */
export const mentionsIn = (text: string, people: readonly Person[], picked: readonly string[]): Person[] => {
  const found = [...text.matchAll(at)].flatMap(({ index }) => {
    const rest = text.slice(index + 1, index + 102);
    const matches = people.flatMap((person) =>
      [person.name, person.id]
        .filter((word) => startsWith(rest, word))
        .map(({ length }) => ({ person, length })),
    );
    const rank = ({ person, length }: (typeof matches)[number]): number =>
      length * 2 + Number(picked.includes(person.id));
    return matches.sort((a, b) => rank(b) - rank(a))[0]?.person ?? [];
  });
  return [...new Set(found)];
};
