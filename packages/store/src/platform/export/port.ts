/** One file that leaves the house. Of what it holds, how much and nothing else. */
export type Export = {
  what:
    | 'audit-bundle'
    | 'certificate'
    | 'document'
    | 'training'
    | 'drill-report'
    | 'sla-report'
    | 'migration-report'
    | 'upgrade-report'
    | 'quarterly-report'
    | 'health-check'
    | 'erp-metrics'
    | 'dashboard-report'
    | 'assessment'
    | 'revalidation-pack'
    | 'annual-review'
    | 'statement'
    | 'receivables'
    | 'year-bundle'
    | 'tickets';
  /** `tar.gz`, `xlsx`, `csv`, `pdf`, `html`, `json`. */
  format: string;
  /** As it was asked for: `2026-Q3`; absent where the file is about no period. */
  period?: string;
  rows: number;
  /** Where it holds one customer's records only. */
  customer?: string;
  /** The record it is about, where there is one: a contract's id. */
  of?: string;
  /** SHA-256 of its bytes, where a copy can be checked against the trail later. */
  file?: string;
};
