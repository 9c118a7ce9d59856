export const labels = {
  'product.singular': 'Product',
  'product.plural': 'Products',
  'product-version.singular': 'Product file version',
  'product-version.plural': 'Product file versions',
} as const;

export const errors = {
  'product.notFound': 'Product {id} has no product file. Add one with "perennial product apply".',
  'product.versionNotFound': 'The product file of {id} has no version {version}.',
  'product.changed':
    'Someone else has just changed product {id}. Review their version and apply yours again.',
  'product.noCommands':
    'Product {product} has no product file with commands. Run "perennial product apply", or add recipe and checks to the plan.',
  'product.versionRequired':
    'Collecting the version needs a version command. Add the upgrade commands, or give this collector a script',
  'product.engineRequired': 'Metrics need the database type. Add "engine: postgresql" or "engine: mysql".',
  'product.checksRequired':
    'Upgrades need a check that the ERP works. Add checks, or an HTTP monitor with a URL such as "site:/login".',
  'product.backupPair': 'Give both backup and restoreCheck, or leave out both to use the built-in ones.',
  'product.dataRequired':
    'Upgrades need a backup. Add engine or folders for the built-in one, or the commands backup and restoreCheck.',
  'product.rollbackRequired':
    'This migration cannot be rolled back. Add its undo, a snapshot command, or engine for the built-in snapshot.',
  'product.syntax': 'The script has a syntax error: {detail}',
  'product.monitorsRefused': 'The monitors of site {site} were not updated: {cause}',
} as const;

export const help = {
  'product': 'product files, which describe an ERP for all its sites',
  'product example': 'print an example product file',
  'product apply': 'validate a product file and save it as the next version',
  'product apply <file>': 'YAML or JSON file',
  'product apply --dry-run': 'validate only',
  'product apply --encoding': 'the file’s encoding, if it is not recognised',
  'product list': 'list product files',
  'product show': 'show a product file and its sites',
  'product show <id>': 'product ID',
  'product show --file-version': 'an earlier version of the file',
  'product show --source': 'print only the file, as it was written',
} as const;
