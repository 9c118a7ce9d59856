import type { Plan } from './rules.ts';

/** The plan's smoke checks, each with the role that it runs as. */
export const smokeChecksOf = ({ cutover, application }: Plan): { id: string; role?: string; sql: string }[] =>
  (cutover?.smoke ?? []).map((check) => (application ? { role: application.role, ...check } : check));
