import { alertRemarks, alertTicketText } from '@perennial/compose/alert';
import { type AlertPriority, unknownPriority } from '@perennial/domain/desk/alert/priority';
import type { Alert } from '@perennial/domain/desk/alert/schema';
import { DomainError } from '@perennial/domain/errors';
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { moduleOf } from '../../ticket/actions/module-of.ts';
import { type OpenRequest, openTicket } from '../../ticket/actions/open-ticket.ts';
import type { Batch } from './batch.ts';

export type Opening = {
  alerts: readonly [Alert, ...Alert[]];
  priority: AlertPriority;
  /** Tickets of earlier episodes. */
  previous: readonly string[];
};

/** The module that the alert names, if the site runs it. */
const namedModule = async (
  { deps: { store }, scope, site }: Batch,
  alert: Alert,
): Promise<string | undefined> => {
  const id = alert.labels.module?.trim().toLowerCase();
  if (!id || !(await store.registers.get(scope, 'modules', id))) return undefined;
  const modules = (await store.registers.get(scope, 'sites', site))?.modules ?? [];
  return modules.length === 0 || modules.includes(id) ? id : undefined;
};

const requestOf = async (batch: Batch, { alerts, priority, previous }: Opening): Promise<OpenRequest> => {
  const { deps, scope, site, truncated } = batch;
  if (site === '') throw invalid([{ path: '/labels/site', code: 'required', ...msg('input.required') }]);
  const [first] = alerts;
  const named = await namedModule(batch, first);
  const { module, sources } = await moduleOf(deps.store, scope, site, named);
  const { impact, urgency, level } = priority;
  const severities = alerts.flatMap(({ labels }) => labels.severity || []);
  const unmapped = severities.length > 0 ? alertRemarks.unknownSeverity(severities) : alertRemarks.noSeverity;
  const remarks = [
    ...(previous.length > 0 ? [alertRemarks.follows(previous.slice(0, 20))] : []),
    ...(priority === unknownPriority ? [unmapped] : []),
    ...(named ? [] : [alertRemarks.otherModule(module)]),
    ...(truncated > 0 ? [alertRemarks.truncated(truncated)] : []),
  ];
  return {
    ...alertTicketText(alerts, remarks),
    type: 'alert',
    channel: 'alert',
    site,
    module,
    sources,
    impact,
    urgency,
    ...(level && { level, levelReason: shorten(`severity=${first.labels.severity}`, 500) }),
    requester: { name: shorten(`alert ${first.name}`, 100) },
    attachments: [],
    fingerprint: first.fingerprint,
  };
};

/** Opens one ticket for the alerts. Senders repeat themselves, also in parallel and with other annotations. */
export const openAlertTicket = async (
  batch: Batch,
  opening: Opening,
): Promise<{ no: string; repeated: boolean }> => {
  const { deps, scope, site, receivedAt } = batch;
  const [{ fingerprint, startedAt }] = opening.alerts;
  const key = `alert/${site}/${fingerprint}/${startedAt}`;
  try {
    const { record, repeated } = await openTicket(
      deps,
      scope,
      await requestOf(batch, opening),
      receivedAt,
      key,
    );
    return { no: record.no, repeated };
  } catch (e) {
    const isRepeat = e instanceof DomainError && e.code === 'idempotency.conflict';
    const first = isRepeat && (await deps.store.tickets.findRequest(scope, key));
    if (!first) throw e;
    return { no: first.no, repeated: true };
  }
};
