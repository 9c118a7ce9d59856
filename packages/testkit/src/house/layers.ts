/**
 * Who may import whom. A workspace that is not listed here may import nothing of ours.
 * `types` may be imported as types only.
 */
export type Layer = {
  /** Our packages whose modules may be imported at run time. */
  packages: string[];
  /** Our packages of which only types may be taken. */
  types?: string[];
};

const shared = ['store', 'temporal', 'connectors', 'channels', 'service-kit', 'compose'];

const above: Record<string, Layer> = {
  'domain': { packages: [] },
  ...Object.fromEntries(shared.map((name) => [name, { packages: ['domain'] }])),
  'report-layout': { packages: ['domain', 'compose'] },
  'tabular': { packages: ['domain'] },
  'channels': { packages: ['domain', 'tabular'] },
  'connectors': { packages: ['domain', 'tabular'] },
  'cli-kit': { packages: ['domain', 'client'], types: ['reporting'] },
  'feature-kit': { packages: ['domain', ...shared, 'report-layout', 'tabular'] },
  'features': {
    packages: [
      'domain',
      ...shared,
      'report-layout',
      'tabular',
      'client',
      'cli-kit',
      'feature-kit',
      'definitions',
    ],
  },
  'activities': { packages: ['domain', ...shared, 'features'], types: ['definitions'] },
  // Workflows describe themselves in Temporal UI in the vendor's language.
  'definitions': { packages: ['domain', 'compose', 'features'], types: ['activities'] },
  'worker': { packages: ['domain', ...shared, 'features', 'activities', 'definitions', 'tabular'] },
  'intake': {
    packages: [
      'domain',
      'store',
      'temporal',
      'channels',
      'service-kit',
      'features',
      'definitions',
      'report-layout',
    ],
  },
  'notification': {
    packages: [
      'domain',
      'store',
      'temporal',
      'service-kit',
      'definitions',
      'channels',
      'compose',
      'features',
    ],
  },
  'reporting': {
    packages: [
      'domain',
      'store',
      'temporal',
      'service-kit',
      'definitions',
      'compose',
      'report-layout',
      'feature-kit',
      'features',
    ],
  },
  'console': { packages: ['domain', 'client', 'compose', 'service-kit', 'features'], types: ['reporting'] },
  'cli': { packages: ['domain', 'client', 'compose', 'operator', 'tabular', 'cli-kit', 'features'] },
  // Commands that need the store or local processes, not the HTTP API.
  'operator': {
    packages: [
      'client',
      'report-layout',
      'domain',
      ...shared,
      'features',
      'activities',
      'definitions',
      'devstack',
      'intake',
      'notification',
      'reporting',
      'console',
      'worker',
    ],
  },
  'legacy-erp': { packages: ['domain', 'connectors', 'devstack', 'features'] },
  'scenarios': {
    packages: ['domain', 'connectors', 'devstack', 'legacy-erp', 'store', 'features', 'worker'],
  },
  'site-agent': { packages: ['domain', 'connectors'] },
  // The demo's past is played by the flows' own reducers.
  'devstack': { packages: ['domain', 'store', 'temporal', 'definitions', 'features'] },
  'testkit': {
    packages: ['domain', ...shared, 'activities', 'definitions', 'devstack', 'features'],
    types: ['feature-kit', 'worker', 'intake', 'notification', 'reporting'],
  },
};

/** Every workspace may use the message catalogues. They and the API client import nothing of ours. */
export const layers: Record<string, Layer> = {
  messages: { packages: [] },
  client: { packages: [] },
  ...Object.fromEntries(
    Object.entries(above).map(([name, layer]) => [
      name,
      { ...layer, packages: [...layer.packages, 'messages'] },
    ]),
  ),
};

/** Services see a flow through its contract only. */
export const contractOnly = ['features', 'intake', 'notification', 'reporting'];

/** Packages that stand for a decision: no other workspace may take them, whatever its package.json says. */
export const reserved: Record<string, string[]> = {
  'mongoose': ['store'],
  'mongodb': ['store'],
  '@temporalio/workflow': ['definitions', 'testkit'],
  '@temporalio/activity': ['activities', 'testkit'],
  '@temporalio/worker': ['worker', 'testkit'],
  'nodemailer': ['channels'],
};
