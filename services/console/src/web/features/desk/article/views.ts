export const views = ['all', 'draft', 'in-review', 'due', 'withdrawn', 'misses'] as const;
export type View = (typeof views)[number];
