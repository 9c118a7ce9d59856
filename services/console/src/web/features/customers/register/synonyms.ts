import type { Context, Description } from './description.ts';

export const synonyms = ({ s }: Context): Description<'synonyms'> => ({
  register: 'synonyms',
  singular: 'synonym',
  nameOf: ({ terms: [first = ''] }) => first,
  add: s('synonyms.add'),
  none: s('synonyms.none'),
  how: s('about.synonyms'),
  fields: [
    {
      kind: 'line',
      name: 'terms',
      label: s('synonyms.terms'),
      hint: s('synonyms.termsHint'),
      codec: {
        read: (terms) => [terms].flat().join(', '),
        write: (text) =>
          text
            .trim()
            .split(/\s*[,;，；、]\s*/)
            .filter(Boolean),
      },
    },
    { kind: 'flag', name: 'active', label: s('synonyms.active'), initially: 'true', optional: true },
  ],
  columns: [
    [s('synonyms.terms'), ({ terms }) => terms.join(' · ')],
    [s('synonyms.state'), ({ active }) => s(active ? 'synonyms.active' : 'synonyms.inactive')],
  ],
});
