/** Every screen of the console, by somebody who may see all of it; those that open above a page, too. */
import type { Role } from '@perennial/domain/scope/rules';

export type Screen = {
  at: string;
  /** Pressed once the page is there: the place of a button among those of its page, or keys. */
  open?: { button: string } | { keys: string };
};

const pages = (...paths: string[]): Screen[] => paths.map((at) => ({ at }));
/** A button of any language: by the command it stands for. */
const above = (at: string, selector: string): Screen => ({ at, open: { button: selector } });

const adding = (at: string): Screen => above(at, '#content button[data-variant=filled]');

/** Master data, contract forms, changes and releases. The upgrade of `scales` provides a release and a change. */
const adminScreens: Screen[] = [
  ...pages(
    '/admin?tab=sites',
    '/contracts/acme-service/amend',
    '/changes/C-1001',
    '/upgrades/new',
    '/upgrades/setup',
  ),
  ...pages('/admin?tab=people&person=li-wei', '/changes', '/releases/scales@1.1.0', '/changes/new'),
  ...pages('/sites/acme-shanghai/connect', '/customer-import', '/service-plans'),
  ...pages(
    '/releases',
    '/requirements',
    '/revalidations',
    '/revalidations/RV-1001',
    '/releases/new',
    '/migrations/new',
    '/contracts/new',
  ),
  ...['groups', 'rotas', 'customers', 'modules', 'interfaces', 'secrets', 'synonyms'].map((tab) => ({
    at: `/admin?tab=${tab}`,
  })),
  ...['/admin?tab=sites', '/admin?tab=people', '/changes?tab=freezes', '/changes?tab=regulations'].map(
    adding,
  ),
];

export type Records = {
  /** The id of the running year of Acme's contract. */
  year: string;
  migration: string;
  upgrade: string;
  approval: string;
  improvement: string;
  problem: string;
  /** The pages of records that have a single screen. */
  detailPaths: string[];
};

const trainingScreens: Screen[] = [
  ...pages(
    '/training',
    '/training?tab=matrix',
    '/training?tab=surveys',
    '/documents/new',
    '/documents/DOC-1001',
  ),
  ...pages('/training/courses/warehouse', '/training/sessions/TS-1001', '/training?tab=mine'),
  ...pages('/documents/DOC-1002/edit', '/surveys/SV-1001'),
  ...['courses', 'sessions'].map((tab) => adding(`/training?tab=${tab}`)),
];

/** The tickets and the contract are the demo's, and no test changes them. */
export const screensOf = ({
  year,
  migration,
  upgrade,
  approval,
  improvement,
  problem,
  detailPaths,
}: Records): (readonly [Role, readonly Screen[]])[] => [
  [
    'lead',
    [
      ...pages('/', '/?lanes=customer', '/?wall=true', '/tickets', '/tickets?closed=true', '/tickets/new'),
      ...pages('/tickets/T-1005', '/tickets/T-1006', '/inbox', '/inbox?view=team'),
      ...pages('/customers', '/customers/acme', '/sites/acme-shanghai'),
      above('/inbox', '#content article button[aria-haspopup]'),
      ...['healthChecks', 'capacity', 'customizations', 'backups', 'drills', 'reviews', 'advisories'].map(
        (tab) => ({ at: `/prevention?tab=${tab}` }),
      ),
      ...pages(
        '/prevention?tab=status',
        '/prevention?tab=interfaces',
        '/prevention?tab=availability&site=acme-shanghai',
      ),
      adding('/prevention?tab=monitors'),
      { at: '/prevention?tab=monitors&site=acme-shanghai&id=server' },
      ...pages('/migrations', `/migrations/${migration}`, `/migrations/${migration}?tab=held`),
      ...pages(`/migrations/${migration}?tab=checks`, `/migrations/${migration}?tab=coverage`),
      ...pages('/changes?tab=notices', '/contracts', '/contracts/acme-service'),
      ...pages('/reports', '/reports?figure=sla-attainment', `/approvals/${approval}`),
      ...pages('/upgrades', `/upgrades/${upgrade}`, '/upgrades?tab=versions', '/upgrades?tab=windows'),
      ...pages(`/upgrades/${upgrade}/sites/scales-staging`),
      ...pages('/upgrades?tab=notices', '/admin?tab=calendars', '/admin?tab=import'),
      ...['types', 'rules'].map((tab) => adding(`/saved-replies?tab=${tab}`)),
      above('/tickets/T-1005', '#content button'),
      above('/tickets/T-1004', '#content section button[aria-haspopup=dialog]'),
      above('/tickets/T-1004', '#content button[aria-haspopup=menu]'),
      ...pages(
        '/major-incidents',
        '/saved-replies',
        '/on-call',
        '/triage',
        '/triage?tab=calls',
        '/triage?tab=log',
        '/triage?tab=senders',
      ),
      above(`/upgrades/${upgrade}`, '#content [data-row]'),
      above('/admin?tab=calendars', '#content td button:last-of-type'),
      { at: '/tickets', open: { keys: '?' } },
      { at: '/tickets', open: { keys: 'Control+k' } },
      ...pages('/knowledge', '/knowledge/K-1001', '/knowledge/K-1001/edit', '/knowledge/K-1004?tab=history'),
      ...pages('/dashboards', ...['reports', 'metrics', 'mappings'].map((tab) => `/dashboards?tab=${tab}`)),
      adding('/dashboards?tab=mappings'),
      adding('/prevention?tab=assessments'),
      ...pages('/manual/start/signing'),
      ...adminScreens,
      ...pages('/contract-years', `/contract-years/${year}`, '/problems', `/problems/${problem}`),
      above(`/contract-years/${year}`, '#content td button'),
      ...pages(`/annual-reviews/${year}`, `/annual-reviews/${year}?tab=what-if`),
      adding(`/annual-reviews/${year}`),
      above(`/problems/${problem}`, '#content section:nth-of-type(2) button'),
      ...trainingScreens,
      ...pages(...detailPaths, '/statements/acme-service', '/ledgers/acme', '/receivables', '/knowledge/new'),
      ...pages('/search?q=inventory', '/records', `/records/improvements/${improvement}`),
    ],
  ],
  [
    'administrator',
    [
      ...pages(
        ...['people', 'vendor', 'channels', 'keys', 'webhooks', 'deliveries', 'audit', 'system', 'start'].map(
          (tab) => `/admin?tab=${tab}`,
        ),
      ),
      ...pages('/admin?tab=retention'),
      above('/admin?tab=keys', '#content button[data-variant=filled]'),
    ],
  ],
  [
    'customer',
    pages(
      '/',
      '/chat',
      '/diagnosis',
      '/visits',
      '/training',
      '/tickets/T-1006',
      '/records',
      '/dashboards?tab=reports',
      '/surveys/SV-1001',
      '/prevention?tab=status',
    ),
  ],
];

export const nameOf = ({ at, open }: Screen): string =>
  open === undefined ? at : `${at} + ${'keys' in open ? open.keys : open.button}`;
