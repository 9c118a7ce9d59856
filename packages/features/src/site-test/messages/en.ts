export const help = {
  'site': 'customers’ sites',
  'site test': 'try a site’s connections, privileges, queries and probes, changing nothing',
  'site test <site>': 'site ID',
} as const;
