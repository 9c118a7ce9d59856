import type { Identity } from './identity.ts';

/** The absolute URL of the page to open after sign-in. Undefined if it belongs to another site. */
export const ownPage = ({ origins, pages }: Identity, next: string | undefined): string | undefined => {
  const url = next === undefined ? null : URL.parse(next, pages.home);
  return url && origins.includes(url.origin) ? url.href : undefined;
};

/** A sign-in page's URL that leads on to `next`. */
export const withNext = (page: string, next: string | undefined): string => {
  const url = new URL(page);
  if (next !== undefined) url.searchParams.set('next', next);
  return url.href;
};
