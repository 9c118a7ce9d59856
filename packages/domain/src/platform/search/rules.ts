export const searchKinds = ['ticket', 'article'] as const;
export type SearchKind = (typeof searchKinds)[number];
