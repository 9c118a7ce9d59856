import type { Encoding, Source } from './rules.ts';

/** In which texts are read that do not say it themselves: MySQL calls them latin1, and may mean anything by it. */
export const encodingOf = ({ kind, encoding }: Pick<Source, 'kind' | 'encoding'>): Encoding =>
  encoding ?? (kind === 'mysql' ? 'latin1' : 'utf-8');
