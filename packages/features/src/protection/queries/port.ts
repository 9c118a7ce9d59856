import type { Job } from '@perennial/domain/background/rules';
import type { Edit } from '@perennial/domain/record/lifecycle';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ProtectionJobKind } from '@perennial/store/protection/row';
import type { Drill } from '../../drill/records.ts';
import type { SecurityReview } from '../../security-review/records.ts';

type Draft<R> = Omit<R, 'tenant' | 'rev' | 'no'>;

export interface ProtectionRepository {
  /** Returns the site's open drill if it has one. @throws EntitlementsRefused */
  openDrill(scope: Scope, draft: Draft<Drill>): Promise<Drill>;
  /** A drill that passed or failed draws its unit; any other returns it. */
  endDrill(
    scope: Scope,
    no: string,
    edit: (old: Drill) => Edit<Drill> | undefined,
  ): Promise<Drill | undefined>;
  /** Returns the site's running review if it has one. @throws EntitlementsRefused */
  openReview(scope: Scope, draft: Draft<SecurityReview>): Promise<SecurityReview>;
  /** Stores what the checks found. A review that could list the accounts draws its unit. */
  endReview(
    scope: Scope,
    no: string,
    edit: (old: SecurityReview) => Edit<SecurityReview> | undefined,
  ): Promise<SecurityReview | undefined>;
  lease(kind: ProtectionJobKind, now: number, leaseMs: number, limit: number): Promise<Job[]>;
  /** Sets when the workflow is next woken, or started again if it was lost. */
  wakeAt(kind: ProtectionJobKind, job: Job, dueAt: number): Promise<void>;
  /** The workflow has finished. */
  settle(kind: ProtectionJobKind, job: Job): Promise<void>;
}
