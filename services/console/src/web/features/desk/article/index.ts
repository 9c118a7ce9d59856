import { lazy } from 'react';

export { ArticleList } from './list.tsx';
export { SimilarRecords, SuggestedArticles } from './suggestions.tsx';

export const Markdown = lazy(async () => ({ default: (await import('./markdown.tsx')).Markdown }));
export const TextDiff = lazy(async () => ({ default: (await import('./text-diff.tsx')).TextDiff }));
