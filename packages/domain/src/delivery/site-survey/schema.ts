/** What a survey finds at a site. It holds names, but no values, definitions or file contents. */
import { z } from 'zod';
import { cover, siteData } from '../site-data/schema.ts';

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

/** A survey has several requests, so that only databases which turn out to be the site's are opened. */
export const surveyRequest = z.discriminatedUnion('part', [
  z.strictObject({ part: z.literal('host'), folders: siteData.shape.folders, files: cover.shape.files }),
  z.strictObject({ part: z.literal('server') }),
  z.strictObject({ part: z.literal('writers'), databases: z.array(z.string()) }),
  z.strictObject({ part: z.literal('objects'), database: z.string() }),
]);
export type SurveyRequest = z.infer<typeof surveyRequest>;

export const surveyAnswer = z.object({
  items: z.array(foundItem),
  unknown: z.array(blindSpot),
  /** The site's own database, and a hash of its server that survives a restart. Absent without a connection. */
  home: z.object({ database: z.string(), server: z.string() }).optional(),
  /** What the agent's own file covers. */
  cover: cover.optional(),
});
export type SurveyAnswer = z.infer<typeof surveyAnswer>;
