export { ArticleList } from './list.tsx';
export { SimilarRecords, SuggestedArticles } from './suggestions.tsx';
