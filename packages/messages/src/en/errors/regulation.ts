export const regulation = {
  'regulation.noSites': '{customer} has no site in service.',
  'regulation.noDocument': 'Regulation {id} has no document {document}.',
} as const;
