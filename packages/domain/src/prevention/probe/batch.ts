import type { ProbeResult, SiteCheck } from './rules.ts';

export type QueryBatch = {
  tenant: string;
  site: string;
  queries: (Pick<SiteCheck, 'id' | 'probe'> & { inputs: string[] })[];
};

/** Returns one result for each query, in their order. */
export type RunQueries = (batch: QueryBatch) => Promise<ProbeResult[]>;
