/**
 * The import rules, applied to one file or one package.json. They share a parse with the rules about code, so
 * `dependency-cruiser` would only add a second pass, of about 20 s, to each check.
 */
import { posix } from 'node:path';
import { featureRule, type Modules } from './features.ts';
import { contractOnly, type Layer, layers, reserved } from './layers.ts';
import { type Import, type Module, readModule } from './module.ts';
import { retiredUses } from './retired.ts';

export type Workspace = {
  /** Without the scope, e.g. `intake`. */
  name: string;
  /** Folder in the checkout, e.g. `services/intake`. */
  dir: string;
  dependencies: string[];
  devDependencies: string[];
};

/** `where` is a path in the checkout; `rule` says what to do instead. */
export type Violation = { where: string; what: string; rule: string };

const scope = '@perennial/';
/** Builds messages without the ICU formatter, which must stay out of the workflow sandbox. */
const plainMessages = '@perennial/messages/plain';

/** The only caller of `store.approvals.request`. */
const signatureRequest = 'packages/feature-kit/src/gate/request.ts';

/** These need the stored rows, such as for names. The roles in those rows may have expired. */
const peopleListings = [
  'packages/features/src/customers/annual-review/queries/compose.ts',
  'packages/features/src/desk/article/api/findings.ts',
  'packages/features/src/customers/customer/queries/overview.ts',
  'packages/features/src/platform/people/api/overview.ts',
  'packages/features/src/quality/regulation/api/add.ts',
  'packages/features/src/desk/ticket-import/actions/directory.ts',
  'packages/features/src/quality/training/queries/facts.ts',
  'packages/store/src/platform/notification/contact-rows.ts',
  'packages/store/src/contracts/quarterly-report/facts.ts',
  'packages/store/src/delivery/site/inventory.ts',
  'packages/store/src/vendor-display.ts',
];

/** What reaches a site by one particular route. Only the gateway chooses among them. */
const siteRoutes = [
  /^@perennial\/connectors\/upgrade\/(agent\/target|open-target|strict|scratch\/open|survey\/answer|identity\/read)$/,
  /^@perennial\/connectors\/(probe\/site|checks\/.+|database\/link\/(direct|through-.+))$/,
];

/** The readers below the column mapper. */
const rawSheetReaders =
  /^@perennial\/tabular\/(csv|report-header|workbook\/(cell|sheet|visible-grid)|stream\/(csv-records|read-records|record-scanner))$/;

/** Migrations and the results of checks need each stored value exactly, and have no fixed columns. */
const readsRawSheets = /^packages\/(connectors|features\/src\/delivery\/upgrade\/results)\//;

/** Plain data that imports nothing. */
const generatedTables = /\/generated\/features(\.ts)?$/;

/** Tests build their own world; what runs in production may not lean on it. */
export const isTest = (path: string): boolean =>
  /\.test\.tsx?$/.test(path) || /(^|\/)testing\//.test(path) || path.startsWith('test/');

const packageOf = (from: string): string =>
  from
    .split('/')
    .slice(0, from.startsWith('@') ? 2 : 1)
    .join('/');

const isOwn = (from: string) => from.startsWith(scope);
const isRelative = (from: string) => from.startsWith('.');
const isBuiltIn = (from: string) => from.startsWith('node:');

type Complain = (what: string, rule: string) => void;

/** What is wrong with an import of one of our packages: the rule it breaks, if any. */
const ownRule = (ws: Workspace, one: Import): string | undefined => {
  const target = packageOf(one.from).slice(scope.length);
  const module = one.from.slice(scope.length + target.length + 1);
  const { packages, types = [] }: Layer = layers[ws.name] ?? { packages: [] };
  if (target === ws.name) return 'a workspace imports itself by relative paths';
  if (target === 'testkit') return 'only tests may import testkit';
  if (!packages.includes(target) && !(one.typeOnly && types.includes(target)))
    return [
      `${ws.name} may import ${packages.join(', ') || 'nothing of ours'}`,
      ...(types.length > 0 ? [`types of ${types.join(', ')}`] : []),
    ].join(', and ');
  if (
    contractOnly.includes(ws.name) &&
    target === 'definitions' &&
    !/\/(contract|resume-state|forecast)$/.test(module)
  )
    return 'a service sees a flow through its contract.ts only';
  if (
    ws.name === 'definitions' &&
    target === 'messages' &&
    !one.typeOnly &&
    /^(message|localize)$/.test(module)
  )
    return `workflow code builds messages with ${plainMessages}`;
  if (
    ws.name === 'definitions' &&
    ['domain', 'features'].includes(target) &&
    !one.typeOnly &&
    !/(^|\/)rules$/.test(module)
  )
    return 'workflow code takes rules modules only; types may come from any';
  return undefined;
};

const checkOwn = (ws: Workspace, one: Import, complain: Complain): void => {
  const rule = ownRule(ws, one);
  if (rule) complain(`imports ${one.from}`, rule);
};

const checkForeign = (ws: Workspace, one: Import, complain: Complain): void => {
  const target = packageOf(one.from);
  const owners = reserved[target];
  if (owners && !owners.includes(ws.name) && !one.typeOnly)
    complain(`imports ${target}`, `only ${owners.join(', ')} may`);
  if (ws.name === 'definitions' && target !== '@temporalio/workflow')
    complain(
      `imports ${one.from}`,
      'workflow code runs in the sandbox: @temporalio/workflow and nothing else',
    );
  const declared = [...ws.dependencies, ...(one.typeOnly ? ws.devDependencies : [])];
  if (!declared.includes(target) && !(one.typeOnly && ws.devDependencies.includes(`@types/${target}`)))
    complain(`imports ${target}`, `name it in ${ws.dir}/package.json`);
};

/** Relative paths stay inside their workspace; what another one offers goes by its package name. */
const checkRelative = (ws: Workspace, path: string, one: Import, complain: Complain): void => {
  const target = posix.join(posix.dirname(path), one.from);
  if (!target.startsWith(`${ws.dir}/`))
    complain(`imports ${one.from}`, 'a relative path must not leave its workspace');
  const [own, other] = [path, target].map(
    (file) => /^services\/.*\/features\/[^/]+\/[^/]+\//.exec(file)?.[0],
  );
  if (own && other && own !== other && target !== `${other}index.ts` && !isTest(path))
    complain(`imports ${one.from}`, 'a feature imports another feature only through its index.ts');
};

const checkRules = (path: string, module: Module, complain: Complain): void => {
  if (!path.endsWith('/rules.ts')) return;
  for (const one of module.imports)
    if (
      one.from !== plainMessages &&
      !generatedTables.test(one.from) &&
      (!one.typeOnly || !/(^|\/)rules(\.ts)?$/.test(one.from))
    )
      complain(
        `imports ${one.from}`,
        `rules.ts imports nothing but types of other rules.ts, and ${plainMessages}`,
      );
};

const checkReducer = (ws: Workspace, path: string, module: Module, complain: Complain): void => {
  if (ws.name !== 'definitions' || !path.endsWith('/state.ts')) return;
  for (const one of module.imports)
    if (one.from.startsWith('@temporalio/'))
      complain(`imports ${one.from}`, 'the reducer knows nothing of Temporal');
};

const checkBaseline = (path: string, module: Module, complain: Complain): void => {
  if (!/^test\/bench\/(.*\/)?baseline/.test(path)) return;
  for (const one of module.imports)
    if (isOwn(one.from)) complain(`imports ${one.from}`, 'a baseline imports nothing of ours');
};

const checkSignatures = (ws: Workspace, path: string, module: Module, complain: Complain): void => {
  if (path === signatureRequest || ws.name === 'store' || isTest(path)) return;
  const importsRequest = module.imports.some(
    ({ from }) => from === `${scope}store/platform/approval/request`,
  );
  if (module.requestsApproval || importsRequest)
    complain('requests an approval from the store', `call requestSignature of ${signatureRequest}`);
};

const checkSiteRoutes = (path: string, module: Module, complain: Complain): void => {
  if (isTest(path)) return;
  for (const { from } of module.imports)
    if (siteRoutes.some((route) => route.test(from)))
      complain(`imports ${from}`, 'reach a site through @perennial/connectors/gateway');
};

const checkSheetReaders = (path: string, module: Module, complain: Complain): void => {
  if (isTest(path) || readsRawSheets.test(path)) return;
  for (const { from } of module.imports)
    if (rawSheetReaders.test(from))
      complain(
        `imports ${from}`,
        'read a sheet through read-table, columns and cell-text of @perennial/tabular',
      );
};

export const checkFile = (
  ws: Workspace,
  path: string,
  source: string,
  modules: Modules = new Map(),
): Violation[] => {
  const found: Violation[] = [];
  const complain: Complain = (what, rule) => void found.push({ where: path, what, rule });
  const module = readModule(source, path.endsWith('x') ? 'tsx' : 'ts');
  if (module.readsEnvironment && !/(^|\/)env\.m?[jt]s$/.test(path))
    complain('reads process.env', 'settings are read in a file named env.ts and passed on');
  if (module.spreadsLiteral) complain('spreads an object or array literal', 'list its items directly');
  if (module.listsPeople && !isTest(path) && !peopleListings.includes(path))
    complain(
      'lists the register of people',
      'call findRecipients of @perennial/store/platform/notification/recipients',
    );
  if (!isTest(path)) for (const { what, rule } of retiredUses(path, source)) complain(what, rule);
  checkBaseline(path, module, complain);
  checkRules(path, module, complain);
  checkReducer(ws, path, module, complain);
  checkSignatures(ws, path, module, complain);
  checkSiteRoutes(path, module, complain);
  checkSheetReaders(path, module, complain);
  for (const one of module.imports) {
    const rule = isTest(path) ? undefined : featureRule(path, one.from, modules);
    if (rule) complain(`imports ${one.from}`, rule);
    if (isRelative(one.from)) checkRelative(ws, path, one, complain);
    else if (isTest(path)) continue;
    else if (isOwn(one.from)) checkOwn(ws, one, complain);
    else if (!isBuiltIn(one.from)) checkForeign(ws, one, complain);
    else if (ws.name === 'definitions')
      complain(`imports ${one.from}`, 'there is no Node in the workflow sandbox');
  }
  return found;
};

/** package.json may name what the sources may import: run-time packages as such, others as devDependencies. */
export const checkManifest = (ws: Workspace): Violation[] => {
  if (ws.dir.startsWith('test/')) return [];
  const layer = layers[ws.name];
  const where = `${ws.dir}/package.json`;
  if (!layer) return [{ where, what: 'is a workspace without a layer', rule: 'add it to layers.ts' }];
  const own = (names: string[]) => names.filter(isOwn).map((name) => name.slice(scope.length));
  const dev = [...layer.packages, ...(layer.types ?? []), 'testkit'];
  return [
    ...own(ws.dependencies)
      .filter((name) => !layer.packages.includes(name))
      .map((name) => ({ where, what: `depends on ${name}`, rule: `${ws.name} may not; see layers.ts` })),
    ...own(ws.devDependencies)
      .filter((name) => !dev.includes(name))
      .map((name) => ({ where, what: `depends on ${name} for development`, rule: `${ws.name} may not` })),
  ];
};
