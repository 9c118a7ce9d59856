/** What a plan lets pass only by signature: rows that are left out, findings that are accepted. */

import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { DomainError } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { RecordRef, Statement, Summary } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import { registeredName } from '@perennial/store/customers/register/name';
import type { IntakeDeps } from '../../../api-deps.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { ruleError } from './find.ts';

export type ToSign = {
  /** `rows` or `risk`; with the record's hash it names the gate, so that the same thing is asked for once. */
  what: 'rows' | 'risk';
  record: RecordRef;
  title: string;
  statement: Statement;
  summaryAt: (siteName: string) => Summary;
};

/** The last attempt, decided or not. */
const lastOf = async (
  { store }: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  gate: string,
): Promise<ApprovalRecord | undefined> => {
  for (let attempt = 1, last: ApprovalRecord | undefined; ; attempt += 1) {
    const next = await store.approvals.get(scope, `${gate}.${attempt}`);
    if (!next) return last;
    last = next;
  }
};

const needed = (
  { no, missing }: Pick<ApprovalRecord, 'no' | 'missing'>,
  code: 'migration.approvalPending' | 'migration.approvalRequested',
): DomainError => {
  const seats = missing.map(({ role, count }) => msg('approval.seat', { role, count }));
  return new DomainError('approval.needed', msg(code, { no, seats }), { missing: [no] });
};

/**
 * Number of the approval that allows it, signed by the policy that the plan names in `approvals.waive`. Without one it is
 * asked for; whoever asks is its author, and does not sign.
 * @throws DomainError `approval.needed`; `migration.refused` where the plan names no policy.
 */
export const signedFor = async (
  deps: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  { tenant, customer, no, site, planHash }: MigrationRecord,
  { what, record, title, statement, summaryAt }: ToSign,
  openedAt: number,
): Promise<string> => {
  requirePerson(scope);
  const stored = await deps.store.migrations.plan(tenant, planHash);
  const policy = stored?.plan.approvals.waive;
  if (policy === undefined) throw ruleError('waive.nobody');
  const gate = `${what}-${record.hash.slice(0, 12)}`;
  const last = await lastOf(deps, scope, `${no}.${gate}`);
  if (last?.record.hash === record.hash) {
    if (last.state === 'approved' || last.state === 'executing') return last.no;
    if (last.state === 'pending') throw needed(last, 'migration.approvalPending');
  }
  const { id } = scope.actor;
  const asked = await requestSignature(deps, scope, {
    tenant,
    customer,
    subject: { type: 'migration', id: no },
    gate,
    record,
    openedAt,
    title: title.slice(0, 200),
    statement,
    summary: summaryAt(await registeredName(deps.store, scope, 'sites', site)),
    policy: policies[policy],
    author: { id, name: await nameOf(deps.store, scope, id) },
  });
  if (asked.kind === 'conflict') throw new DomainError('internal', msg('approval.requestMismatch'));
  if (asked.kind === 'open')
    throw new DomainError('approval.open', msg('approval.decideFirst', { no: asked.no }));
  throw needed(asked.record, 'migration.approvalRequested');
};
