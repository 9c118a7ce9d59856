/** Which database a drill's comparison reads at the site. */
import type { Site } from '../../customers/register/schema.ts';

/** The one signed script that is given a stored connection which the site's other scripts lack. */
export const comparisonCheckId = 'drill/compare';

const variables = ['BACKUP_DATABASE_URL', 'DATABASE_URL', 'PGDATABASE', 'PGSERVICE', 'MYSQL_DATABASE'];

export const namesDatabase = (env: Readonly<Record<string, string>> = {}): boolean =>
  variables.some((name) => env[name]);

/** The site as the comparison sees it. The owner's connection is preferred, because it sees every table. */
export const siteForComparison = (site: Site): Site => {
  const { target, connection = site.readOnlyConnection } = site;
  if (!target || target.kind === 'agent' || !connection || namesDatabase(target.env)) return site;
  return { ...site, target: { ...target, env: { ...target.env, DATABASE_URL: connection } } };
};
