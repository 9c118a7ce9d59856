import type { Scope } from '@perennial/domain/scope/rules';
import type { FixedCoverage } from '@perennial/domain/site-survey/model';
import type { DataReading, ReadingName } from '@perennial/domain/upgrade/data/reading';
import type { PastEvent } from '@perennial/domain/upgrade/report/attempts';
import type { SiteEvent, SiteEvidence, SiteState, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import type { Text } from '@perennial/messages/plain';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';

/** Wave 0 is the rehearsal. */
export type SitePlan = Pick<SiteUpgrade, 'site' | 'siteName' | 'customer' | 'wave' | 'from' | 'to'>;

export type SiteFlush = {
  workflowId: string;
  runId: string;
  record: SiteUpgrade;
  /** Events not yet confirmed as written, ascending by seq. */
  events: SiteEvent[];
  deliveries: Delivery[];
};

export type SiteOf = Pick<SiteUpgrade, 'tenant' | 'upgrade' | 'site'>;

/** Scope-free. `value` is the measurement that the rows belong to. */
export interface InvariantRows {
  put(of: SiteOf, measured: { id: string; value: string }, text: string): Promise<void>;
  get(of: SiteOf, measured: { id: string; value: string }): Promise<string | undefined>;
}

export interface SiteUpgradeRepository {
  invariantRows: InvariantRows;
  /** Scope-free. */
  readings: {
    put(of: SiteOf, name: ReadingName, reading: DataReading): Promise<void>;
    get(of: SiteOf, name: ReadingName): Promise<DataReading | undefined>;
  };
  /** Scope-free. */
  coverage: {
    put(of: SiteOf, fixed: FixedCoverage): Promise<void>;
    get(of: SiteOf): Promise<FixedCoverage | undefined>;
  };
  /**
   * Enters the sites of an upgrade as planned. One that has begun stays as it is; one that is planned and no longer in the
   * list is skipped. Repeating it changes nothing.
   */
  plan(
    tenant: string,
    upgrade: string,
    planned: { planHash: string; sites: readonly SitePlan[]; reason: string },
  ): Promise<void>;
  /**
   * Scope-free: the record carries its tenant. Idempotent; a stale flush only adds missing events. Also updates the
   * site's installed version.
   */
  flush(flush: SiteFlush): Promise<void>;
  /** Scope-free. Locks the site. Returns undefined on success, or the number of the upgrade that holds it. */
  claim(of: SiteOf): Promise<string | undefined>;
  /** Undefined when absent or outside the scope. */
  get(scope: Scope, upgrade: string, site: string): Promise<SiteUpgrade | undefined>;
  /** Scope-free. Every upgrade of one site, newest first. */
  atSite(tenant: string, site: string): Promise<SiteUpgrade[]>;
  /** By wave and site. */
  list(
    scope: Scope,
    upgrade: string,
    filter: { wave?: number; state?: SiteState; isPostponed?: true; limit: number; cursor?: string },
  ): Promise<Page<SiteUpgrade>>;
  /** Scope-free, for activities. Replaces evidence of the same action and attempt. */
  noteEvidence(of: SiteOf, evidence: SiteEvidence): Promise<void>;
  /** Scope-free. The full text of a report's evidence, which `flush` uses if the workflow accepts that command. */
  stageDetails(of: SiteOf, commandId: string, details: Text): Promise<void>;
  /** From the audit trail, oldest first. The caller must check read access to the site. */
  events(of: SiteOf): Promise<PastEvent[]>;
  /** Oldest first. The caller must check read access to the site. */
  evidence(of: SiteOf, what?: string): Promise<SiteEvidence[]>;
}
