/** A signal to a stalled approval is lost. What its ticket or run had told it follows from their stored record. */
import type { ApprovalCommand } from '@perennial/definitions/platform/approval/contract';
import { lossRecordType } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { scopeOf } from './context.ts';

type Missed = 'begin-execution' | 'withdraw' | undefined;

const ofFix = async (store: Store, { tenant, no, subject, openedAt }: ApprovalRecord): Promise<Missed> => {
  const ticket = (await store.tickets.get(scopeOf(tenant), subject.id))?.record;
  // After a restore, the ticket may not know of its approval yet.
  if (!ticket || ticket.updatedAt < openedAt) return undefined;
  const granted = ticket.fix?.approval?.no === no ? ticket.fix.approval : undefined;
  if (granted?.begun) return 'begin-execution';
  const isWanted = ticket.state !== 'cancelled' && (granted || ticket.pendingApproval?.no === no);
  return isWanted ? undefined : 'withdraw';
};

const runOf = (store: Store, { tenant, subject, record }: ApprovalRecord) => {
  const scope = scopeOf(tenant);
  if (record.type === lossRecordType) {
    const [upgrade = '', site = ''] = record.id.split('/');
    return store.siteUpgrades.get(scope, upgrade, site);
  }
  if (subject.type === 'migration') return store.migrations.get(scope, subject.id);
  return subject.type === 'upgrade' ? store.upgrades.get(scope, subject.id) : undefined;
};

const ofRun = async (store: Store, approval: ApprovalRecord): Promise<Missed> => {
  const gate = (await runOf(store, approval))?.approvals?.find(({ no }) => no === approval.no);
  if (gate?.state === 'withdrawn') return 'withdraw';
  return gate?.begun ? 'begin-execution' : undefined;
};

export const missedCommand = async (
  store: Store,
  approval: ApprovalRecord,
): Promise<ApprovalCommand | undefined> => {
  const { no, subject, state } = approval;
  const name = await (no.startsWith(`${subject.id}.fix.`) ? ofFix : ofRun)(store, approval);
  const head = { id: `${no}/${name}`, actor: systemActor, receivedAt: Date.now(), requestId: no };
  if (name === 'withdraw') return { ...head, name, body: { reason: `${subject.id} no longer needs it` } };
  // Who began it is in the timeline of the ticket or run.
  const executor = { id: systemActor.id, name: 'Perennial' };
  return name && state === 'approved' ? { ...head, name, body: { executor } } : undefined;
};
