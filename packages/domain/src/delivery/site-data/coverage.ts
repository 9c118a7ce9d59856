/** The one list that a site's backup, comparison, hold, drill and report use. It is derived from the site's survey. */

/** Exact names, except where noted. No name has a line break. */
export type Coverage = {
  /** The site's own database first. Empty without a survey: only the connection's database is then covered. */
  databases: string[];
  /** Configuration files: absolute, or relative to the site's folder. */
  files: string[];
  /** Links in the data folders whose targets a restore replaces. Behind other links, it only puts missing files back. */
  links: string[];
  /** Links that are saved as links, and not followed. */
  excludedLinks: string[];
  /** Patterns of the accounts and jobs that are not held, and of the stored objects that are not compared. */
  excludedAccounts: string[];
  excludedJobs: string[];
  excludedObjects: string[];
  /** Stored objects that only this customer has, each as its type, a space and its name. */
  ownObjects: string[];
};

export const noCoverage: Coverage = {
  databases: [],
  files: [],
  links: [],
  excludedLinks: [],
  excludedAccounts: [],
  excludedJobs: [],
  excludedObjects: [],
  ownObjects: [],
};

/** The lists as variables of scripts, with one name on each line. An empty list sets no variable. */
export const coverageEnv = (coverage: Coverage): Record<string, string> =>
  Object.fromEntries(
    Object.entries({
      PERENNIAL_DATABASES: coverage.databases,
      PERENNIAL_FILES: coverage.files,
      PERENNIAL_LINKS: coverage.links,
      PERENNIAL_EXCLUDED_LINKS: coverage.excludedLinks,
      PERENNIAL_EXCLUDED_ACCOUNTS: coverage.excludedAccounts,
      PERENNIAL_EXCLUDED_JOBS: coverage.excludedJobs,
    }).flatMap(([variable, names]) => (names.length > 0 ? [[variable, names.join('\n')]] : [])),
  );
