/** The catalogue of metrics on a customer's ERP data, and the dashboards that show them. */
import type { Role, Scope } from '@perennial/domain/scope/rules';

export const dimensions = ['warehouse', 'product', 'supplier', 'customer', 'step', 'category'] as const;
export type Dimension = (typeof dimensions)[number];

export const groupings = ['month', ...dimensions] as const;
export type Grouping = (typeof groupings)[number];

export const erpUnits = ['percent', 'hours', 'count', 'turns', 'amount', 'quantity'] as const;

export type ErpMetric = {
  /** Raise it with any change of the definition. Mappings and charts name the version that they were made for. */
  version: number;
  unit: (typeof erpUnits)[number];
  /**
   * `ratio`: sum of numerators / sum of denominators. `sum`: the numerators, provided there is a denominator.
   * `rolled`: the product of each step's ratio. `turns`: numerators / mean month-end denominator, per year.
   */
  formula: 'ratio' | 'sum' | 'rolled' | 'turns';
  /** A state on the period's last day, not a sum over its days. */
  asOf?: true;
  better: 'higher' | 'lower';
  dimensions: readonly Dimension[];
  /** A second numerator, which is shown beside the metric. */
  apart?: 'expired' | 'effective';
  owner: Role;
};

const rate = (owner: Role, ...by: Dimension[]): ErpMetric => ({
  version: 1,
  unit: 'percent',
  formula: 'ratio',
  better: 'higher',
  dimensions: by,
  owner,
});
const stock = rate('project-manager', 'warehouse', 'product');

const sales = { ...rate('project-manager', 'warehouse', 'product', 'customer'), formula: 'sum' } as const;
const onHand = { ...stock, formula: 'sum', asOf: true, better: 'lower' } as const;

export const erpMetrics = {
  'lot-traceability': rate('qa', 'product'),
  'trace-time': { ...rate('qa', 'product'), unit: 'hours', better: 'lower' },
  'udi-completeness': rate('qa', 'warehouse', 'product', 'customer'),
  'near-expiry-stock': { ...stock, asOf: true, better: 'lower', apart: 'expired' },
  'expired-unlocked': { ...stock, asOf: true, better: 'lower', unit: 'count', formula: 'sum', owner: 'qa' },
  'inventory-turns': { ...stock, unit: 'turns', formula: 'turns' },
  'stock-accuracy': stock,
  'first-pass-yield': { ...rate('qa', 'product', 'step'), formula: 'rolled' },
  'incoming-acceptance': rate('qa', 'supplier', 'product'),
  'supplier-otd': rate('project-manager', 'supplier', 'product'),
  'customer-otif': rate('project-manager', 'customer', 'product'),
  'complaint-closure': rate('qa', 'product', 'customer', 'category'),
  'capa-on-time': { ...rate('qa', 'category'), apart: 'effective' },
  'adverse-events-on-time': rate('qa', 'product', 'category'),
  'sales-amount': { ...sales, unit: 'amount' },
  'sales-quantity': { ...sales, unit: 'quantity' },
  'stock-value': { ...onHand, unit: 'amount' },
  'stock-quantity': { ...onHand, unit: 'quantity' },
  'valid-licences': { ...rate('qa', 'category'), asOf: true },
} satisfies Record<string, ErpMetric>;

export type ErpMetricId = keyof typeof erpMetrics;
export const erpMetricIds = Object.keys(erpMetrics) as [ErpMetricId, ...ErpMetricId[]];
export const metricOf = (id: ErpMetricId): ErpMetric => erpMetrics[id];

export const engines = ['postgresql', 'mysql'] as const;
export type Engine = (typeof engines)[number];

export type Binding = { sql: string; version: number; dimensions: Dimension[]; target?: number | undefined };

export type MappingFile = {
  product: string;
  engine: Engine;
  /** The product's versions that it fits. Default: all. */
  versions?: string | undefined;
  /** It applies to these sites only, and takes precedence there. */
  sites?: string[] | undefined;
  currency: string;
  nearExpiryDays: number;
  timeoutSeconds: number;
  metrics: Partial<Record<ErpMetricId, Binding>>;
};

/** An empty value selects the rows that have none. */
export type Filters = Partial<Record<Dimension, string | undefined>>;

export const periodPresets = [
  'this-month',
  'last-month',
  'this-quarter',
  'last-quarter',
  'this-year',
  'last-year',
  'last-3-months',
  'last-6-months',
  'last-12-months',
] as const;
export type PeriodPreset = (typeof periodPresets)[number];
export const defaultPeriod: PeriodPreset = 'last-12-months';

/** Days of the site's calendar, both inclusive. */
export type Days = { from: string; to: string };

/** `period` is a preset, a year, `2026-Q3`, `2026-07` or `2026-07-01..2026-07-15`. */
export type View = { site: string; period: string; filters: Filters };

export const chartKinds = ['number', 'line', 'column', 'bar', 'table'] as const;
export const chartWidths = ['small', 'medium', 'large'] as const;

export type Chart = {
  metric: ErpMetricId;
  version?: number | undefined;
  kind: (typeof chartKinds)[number];
  by: Grouping;
  width: (typeof chartWidths)[number];
  title?: string | undefined;
  target?: number | undefined;
  /** They take precedence over the dashboard's. */
  filters?: Filters | undefined;
};

/** Only `ok` has a value. */
export const figureStates = [
  'ok',
  'noData',
  'unmapped',
  'noDimension',
  'outdated',
  'unsigned',
  'truncated',
  'timeout',
  'failed',
] as const;
export type FigureState = (typeof figureStates)[number];

/** Both sums are exact decimals. `value` and `apart` are rounded down to six places. */
export type Measure = {
  value: number | null;
  numerator: string | null;
  denominator: string | null;
  apart?: number | undefined;
};

export type Figure = Measure & {
  metric: ErpMetricId;
  version: number;
  by: Grouping;
  state: FigureState;
  /** Months in order; other groups the largest sum or the worst rate first. */
  groups: (Measure & { label: string })[];
  /** Rows that count in neither sum, because their day, numerator or denominator is NULL. */
  skipped: number;
  /** The filters that were applied, and those that the metric has no column for. */
  filters: Filters;
  ignored: Dimension[];
  target?: number | undefined;
  /** The database's error. Only for the vendor's staff. */
  cause?: string | undefined;
};

export const biLimits = {
  charts: 24,
  groups: 5_000,
  rows: 2_000,
  periodYears: 10,
  sqlLength: 16_000,
  recipients: 50,
  /** Of each chart in a saved report, which has to fit one document. */
  reportGroups: 500,
} as const;

/** `team`: the owner's organisation, which is the vendor or the customer. `everyone`: both. */
export const sharings = ['private', 'team', 'everyone'] as const;

export type Audience = {
  customer: string;
  owner: string;
  side: 'vendor' | 'customer';
  sharing: (typeof sharings)[number];
  /** Of a dashboard: the customer's users whom sharing reaches, besides its owners. */
  readers?: string[] | undefined;
};

/** `customer` is set for a customer's user, and `needsNaming` unless that user is an owner. */
export type Reader = { id: string; customer?: string | undefined; needsNaming: boolean };

export const readerByRole = ({ actor, customer }: Scope): Reader => {
  const roles: readonly string[] = actor.roles ?? [actor.role];
  return {
    id: actor.id,
    customer,
    needsNaming: roles.includes('customer') && !roles.includes('customer-owner'),
  };
};

export const maySee = (of: Audience, { id, customer, needsNaming }: Reader): boolean => {
  if (customer !== undefined && customer !== of.customer) return false;
  if (needsNaming && !of.readers?.includes(id)) return false;
  const isSameSide = (customer === undefined) === (of.side === 'vendor');
  return of.sharing === 'everyone' || (isSameSide && (of.sharing === 'team' || of.owner === id));
};

export const cadences = ['day', 'week', 'month'] as const;

/** `day` is 1 (Monday) to 7 for a week, and 1 to 28 for a month. By the site's clock. */
export type Timetable = { every: (typeof cadences)[number]; day: number; hour: number };

type Stored = { tenant: string; openedAt: number; rev: number };

export type Dashboard = Stored &
  Audience &
  View & {
    no: string;
    /** Recognises a repeated request. */
    key: string;
    name: string;
    charts: Chart[];
    delivery?: (Timetable & { to: string[]; nextAt: number }) | undefined;
    /** When the vendor first shared it with the customer, which draws on the contract. */
    publishedAt?: number | undefined;
    archivedAt?: number | undefined;
  };

export type Results = Days & {
  site: string;
  at: number;
  mapping?: { id: string; version: number; currency: string; nearExpiryDays: number } | undefined;
  figures: Figure[];
};

/** A dashboard's figures at one instant. Exports and deliveries are made from it. */
export type DashboardReport = Stored &
  Audience & {
    no: string;
    key: string;
    dashboard?: string | undefined;
    name: string;
    siteName: string;
    timeZone: string;
    filters: Filters;
    charts: Chart[];
    results: Results;
    /** The people it was sent to. */
    to: string[];
    /** Set if one of them works for the customer. */
    deliveredAt?: number | undefined;
  };

export type Trial = {
  site: string;
  at: number;
  metrics: {
    metric: ErpMetricId;
    state: FigureState;
    value: number | null;
    skipped: number;
    tookMs: number;
  }[];
};

export type MetricMapping = Stored & {
  id: string;
  version: number;
  hash: string;
  file: MappingFile;
  savedAt: number;
  savedBy: string;
  /** Absent until it has run at a site. */
  trial?: Trial | undefined;
  retiredAt?: number | undefined;
};

/** `id` is `{mapping}@{version}`. */
export type MappingVersion = Stored &
  Pick<MetricMapping, 'id' | 'version' | 'hash' | 'file' | 'savedBy'> & { mapping: string };

/** Undefined without a value or a target. */
export const meetsTarget = (
  metric: ErpMetricId,
  value: number | null,
  target: number | undefined,
): boolean | undefined => {
  if (value === null || target === undefined) return undefined;
  return metricOf(metric).better === 'higher' ? value >= target : value <= target;
};
