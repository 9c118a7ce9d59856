/** The collections of the knowledge base. */
import type { Article, ArticleContent } from '@perennial/domain/desk/article/rules';
import type { Revision } from '@perennial/domain/platform/revision/rules';

type Row = { _id: string; tenant: string };

export type ArticleRows = {
  /** `{tenant}/{no}`. `request` holds the Idempotency-Key that created it, and the hash of that request's body. */
  articles: Row & { article: Article; request?: { key: string; bodyHash: string } };
  /** `{tenant}/{no}/{number}`: every revision, including the latest and the published one. */
  revisions: Row & { no: string; revision: Revision<ArticleContent> };
  /** `{tenant}/{no}/{person}/{ticket}`: somebody said that the article solved a problem. */
  articleVotes: Row & { no: string };
  searchMisses: Row & { by: string; query: string; fromCustomer: boolean; at: number; expiresAt: Date };
};
