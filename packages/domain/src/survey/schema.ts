/** What a survey finds at a site. It holds names, but no values, definitions or file contents. */
import { z } from 'zod';

export const itemKinds = ['databases', 'accounts', 'sessions', 'jobs', 'objects', 'links', 'files'] as const;
export type ItemKind = (typeof itemKinds)[number];

/** Why an account or a job cannot be held. */
export const obstacles = ['ownAccount', 'serverWide', 'noPrivilege', 'outsideDatabase'] as const;

export const foundItem = z.object({
  kind: z.enum(itemKinds),
  name: z.string(),
  /** The database of a job or an object, unless that is the site's own. */
  database: z.string().optional(),
  /** An object's type, a job's schedule, a session's host or a link's target. */
  detail: z.string().optional(),
  obstacle: z.enum(obstacles).optional(),
});
export type FoundItem = z.infer<typeof foundItem>;

/** A kind whose list may be incomplete, with the privilege that is missing or the error that occurred. */
export const blindSpot = z.object({
  kind: z.enum(itemKinds),
  needs: z.string().optional(),
  error: z.string().optional(),
});
export type BlindSpot = z.infer<typeof blindSpot>;

export type Findings = { items: FoundItem[]; unknown: BlindSpot[] };
