/** Gives each firing alert of a site its ticket. */

import { alertDetails, alertList, alertRemarks } from '@perennial/compose/alert';
import { priorityOf } from '@perennial/domain/desk/alert/priority';
import type { Alert } from '@perennial/domain/desk/alert/schema';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import { everyItem } from '@perennial/store/every-item';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { type Batch, commandTicket, headOf, type Outcome } from './batch.ts';
import { historyOf } from './history.ts';
import { openAlertTicket } from './open.ts';
import { type Placed, planAlerts } from './plan.ts';

const isUnresolved = (ticket: TicketRecord | undefined): boolean =>
  unresolvedStates.some((state) => state === ticket?.state);

/** The workflow takes a note with the same id only once. */
const note = (batch: Batch, no: string, id: string, text: string) =>
  commandTicket(batch, no, envelopeOf('updates', headOf(batch, id), { text, visibility: 'internal' }));

const record = async (
  { deps, scope, site, receivedAt, report }: Batch,
  no: string,
  placed: readonly Placed[],
  outcomeOf: (one: Placed, at: number) => Outcome['outcome'],
  more: { noteDue?: true } = {},
): Promise<void> => {
  const episodes = placed.map(({ alert: { fingerprint, startedAt, name }, priority, folded }) => ({
    site,
    fingerprint,
    startedAt,
    name,
    priority: priority.key,
    no,
    folded,
    receivedAt,
    ...more,
  }));
  await deps.store.alerts.add(scope.tenant, episodes);
  for (const [at, one] of placed.entries()) {
    const previous = one.previous === no ? undefined : one.previous;
    report(one.alert, { no, outcome: outcomeOf(one, at), ...(previous && { previous }) });
  }
};

const open = async (batch: Batch, placed: readonly Placed[]): Promise<void> => {
  const [first, ...others] = placed;
  if (!first) return;
  try {
    const { no, repeated } = await openAlertTicket(batch, {
      alerts: [first.alert, ...others.map(({ alert }) => alert)],
      priority: first.priority,
      previous: [...new Set(placed.flatMap(({ previous }) => previous ?? []))],
    });
    const outcomeOf = (_: Placed, at: number) => (repeated ? 'known' : at === 0 ? 'opened' : 'folded');
    await record(batch, no, placed, outcomeOf, { noteDue: true });
  } catch (e) {
    if (!(e instanceof DomainError) || e.code !== 'request.invalid') throw e;
    for (const { alert } of placed) batch.report(alert, e);
  }
};

const add = async (batch: Batch, no: string, placed: readonly Placed[]): Promise<void> => {
  const alerts = placed.map(({ alert }) => alert);
  const { total } = await batch.deps.store.alerts.count(batch.scope.tenant, no);
  const text = `${alertRemarks.added(alerts.length, Math.max(total, 1) + alerts.length)}\n${alertList(alerts)}`;
  const id = `alert-added:${alerts[0]?.fingerprint}:${alerts[0]?.startedAt}:${alerts.length}`;
  const after = await note(batch, no, id, text);
  // Somebody may have resolved the ticket since it was read.
  if (typeof after === 'string' || !isUnresolved(after)) return open(batch, placed);
  await record(batch, no, placed, ({ previous }) => (previous === no ? 'known' : 'folded'));
};

/** Notes on a ticket that its alert outlasts the solution, and that the sender left alerts out. */
const remark = async (batch: Batch, ticket: TicketRecord, isFiring: boolean): Promise<void> => {
  const { no, state, description, milestones } = ticket;
  if (state === 'resolved' && isFiring)
    await note(batch, no, `alert-firing:${milestones.resolvedAt}`, alertRemarks.stillFiring);
  const truncated = alertRemarks.truncated(batch.truncated);
  if (batch.truncated > 0 && isUnresolved(ticket) && !description.includes(truncated))
    await note(batch, no, `alert-truncated:${batch.truncated}`, truncated);
};

/** Gives new tickets their alerts' labels and links. If that fails, the sender's retry finds the notes still due. */
const noteDetails = async (batch: Batch, alerts: readonly Alert[]): Promise<void> => {
  const history = await historyOf(batch, alerts);
  const dueAt = (alert: Alert): string | undefined =>
    history.of(alert).find(({ startedAt, noteDue }) => noteDue && startedAt === alert.startedAt)?.no;
  for (const [no, some] of Map.groupBy(alerts, dueAt)) {
    if (no === undefined) continue;
    if ((await note(batch, no, 'alert-details', alertDetails(some))) !== 'no-workflow')
      await batch.deps.store.alerts.noted(batch.scope.tenant, no);
  }
};

export const fireAlerts = async (batch: Batch, alerts: readonly Alert[]): Promise<void> => {
  const { deps, scope, report } = batch;
  const mapping = await everyItem((page) => deps.store.registers.list(scope, 'alert-severities', page));
  const tickets = new Map<string, TicketRecord | undefined>();
  const ticketOf = async (no: string): Promise<TicketRecord | undefined> => {
    if (!tickets.has(no)) tickets.set(no, (await deps.store.tickets.get(scope, no))?.record);
    return tickets.get(no);
  };
  const plan = await planAlerts(alerts, {
    history: await historyOf(batch, alerts),
    priorityOf: ({ labels }) => priorityOf(labels.severity ?? '', mapping),
    isUnresolved: async (no) => isUnresolved(await ticketOf(no)),
  });
  // Opening comes first because it needs no Temporal, unlike a note.
  for (const placed of plan.open) await open(batch, placed);
  for (const [no, placed] of plan.add) await add(batch, no, placed);
  for (const { alert, no } of plan.known) report(alert, { no, outcome: 'known' });
  await noteDetails(batch, alerts);
  const firing = new Set(plan.known.filter(({ isFiring }) => isFiring).map(({ no }) => no));
  for (const no of new Set([...firing, ...plan.add.keys()])) {
    const ticket = await ticketOf(no);
    if (ticket) await remark(batch, ticket, firing.has(no));
  }
};
