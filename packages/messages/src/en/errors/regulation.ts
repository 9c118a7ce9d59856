export const regulation = {
  'regulation.noSites': '{customer} has no site in service.',
  'regulation.noDocument': 'Regulation {id} has no document {document}.',
  'regulation.notFound': 'Regulation {id} does not exist.',
} as const;
