/** Articles of the knowledge base. */
import type { Revised, Revision } from '../../platform/revision/rules.ts';

export const articleLanguages = ['zh-CN', 'en'] as const;
export const visibilities = ['internal', 'public'] as const;
/** A published article that also has a pending revision is in two of these. */
export const articleStates = ['published', 'draft', 'in-review', 'withdrawn'] as const;
export type ArticleState = (typeof articleStates)[number];

export const maxBodyLength = 50_000;
export const maxImages = 50;

export type ArticleContent = {
  title: string;
  /** Markdown. An image's URL is `attachment:` and its SHA-256. */
  body: string;
  language: (typeof articleLanguages)[number];
  visibility: (typeof visibilities)[number];
  /** Empty: every module. */
  modules: string[];
  /** The jobs that it is written for, such as warehouse keeper. Empty: everybody. */
  roles: string[];
  /** A range of product versions. Absent: every version. */
  versions?: string | undefined;
  /** The file that it was imported from. `isEdited`: somebody has changed the article since. */
  source?: { path: string; hash: string; isEdited?: true } | undefined;
};

export type Article = Revised<ArticleContent> & {
  tenant: string;
  /** Such as `K-1001`. */
  no: string;
  rev: number;
  /** Its first author, who gets its reminders. */
  owner: string;
  /** The ticket that it was made from. */
  ticket?: string | undefined;
  /** When the published revision must be checked again. */
  reviewOn?: string | undefined;
  /** Releases that have changed its modules since it was last checked. */
  releases: string[];
  remindedAt?: number | undefined;
  updatedAt: number;
};

/** The revision that lists and search show. */
export const currentOf = <Content>({ published, latest }: Revised<Content>): Revision<Content> =>
  published ?? latest;

export const isPublic = ({ published }: Revised<Pick<ArticleContent, 'visibility'>>): boolean =>
  published?.content.visibility === 'public';

export const stateOf = ({ published, latest }: Revised<unknown>): ArticleState => {
  if (published) return 'published';
  return latest.state === 'draft' || latest.state === 'in-review' ? latest.state : 'withdrawn';
};

/** `today` is YYYY-MM-DD. */
export const needsReview = (
  { reviewOn, releases }: Pick<Article, 'reviewOn' | 'releases'>,
  today: string,
): boolean => releases.length > 0 || (reviewOn !== undefined && reviewOn <= today);

export const articleNumbersIn = (text: string): string[] => text.match(/(?<![\w-])K-\d{4,}(?![\w-])/g) ?? [];

export const imageUrl = /\battachment:([0-9a-f]{64})\b/g;

export const imagesOf = (body: string): string[] => [
  ...new Set([...body.matchAll(imageUrl)].map(([, sha256 = '']) => sha256)),
];

/** Browsers show these without running anything in them, unlike SVG. */
export const imageTypes: readonly string[] = ['image/png', 'image/jpeg', 'image/gif', 'image/webp'];

/** Markdown without its pictures and most of its markup, for search and the chat. A table's row becomes one line. */
export const plainTextOf = (body: string): string =>
  body
    .replace(/(!?)\[([^[\]\n]*)\]\([^()\s]*\)/g, (_, isPicture: string, label: string) =>
      isPicture ? '' : label,
    )
    .replace(/^[ \t]*(?:#{1,6} |> ?|[-*+] |```.*|[-:|][-:| ]{2,}$)/gm, '')
    .replace(/^\|(.*)\|$/gm, (_, cells: string) =>
      cells
        .split(/(?<!\\)\|/)
        .map((cell) => cell.trim())
        .join(' · '),
    )
    .replace(/\\([!-/:-@[-`{-~])|\*\*|~~|`/g, '$1');
