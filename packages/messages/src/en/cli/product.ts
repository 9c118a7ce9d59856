export const product = {
  'product.applied':
    '{change, select, dryRun {The file is valid as version {version} of product {id}. Nothing was saved.} unchanged {Product {id} is unchanged at version {version}.} other {Saved version {version} of product {id}.}}',
  'product.noSites': 'No site has this product yet. Add {id} to the "installed" list of its sites.',
  'product.next': 'Next: perennial site test {site}',
  'siteTest.outcome':
    '{outcome, select, passed {passed} warning {warning} failed {FAILED} other {not tried}}',
  'siteTest.summary':
    '{site}: {passed} passed, {warnings} with a warning, {failed} failed, {notTried} not tried',
  'siteTest.empty': 'Nothing was tried: site {site} has no product file, address or connection.',
  'siteTest.noProduct': 'No product in the "installed" list of {site} has a product file.',
  'siteTest.failed': 'The test of site {site} failed.',
  'siteTest.survey': 'To list all that was found: perennial site survey {site}',
} as const;
