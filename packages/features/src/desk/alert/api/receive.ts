import { alertsRefusedText } from '@perennial/compose/alert';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Alert } from '@perennial/domain/desk/alert/schema';
import { DomainError } from '@perennial/domain/errors';
import { shorten } from '@perennial/domain/text/rules';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { notifyAdministrators } from '@perennial/store/platform/notification/notify-administrators';
import type { Batch, Outcome } from './batch.ts';
import { endAlerts } from './end.ts';
import { fireAlerts } from './fire.ts';

type Request = Omit<Batch, 'site' | 'report'>;

const running = new Map<string, Promise<unknown>>();

/** Requests for one site run one after another, so that each sees the storm that the others have begun. */
const inSequence = (key: string, work: () => Promise<void>): Promise<void> => {
  const done = (running.get(key) ?? Promise.resolve()).then(work, work).finally(() => {
    if (running.get(key) === done) running.delete(key);
  });
  running.set(key, done);
  return done;
};

/** The sender drops alerts that are refused, so a person has to hear of them: once a day for each site. */
const reportRefused = (
  { deps, scope: { tenant }, receivedAt: now }: Request,
  alerts: readonly Alert[],
  cause: string,
): Promise<void> => {
  const site = alerts[0]?.site ?? '';
  return notifyAdministrators(deps.store, {
    id: `alerts/${tenant}/${bodyHash(site)}/${Math.floor(now / dayMs)}`,
    tenant,
    about: site,
    now,
    text: (locale) => alertsRefusedText(alerts, shorten(cause, 1_000), locale),
  });
};

/** Returns what became of each alert. A site that fails does not keep the others from their tickets. */
export const receiveAlerts = async (
  request: Request,
  alerts: readonly Alert[],
): Promise<Map<Alert, Outcome | DomainError>> => {
  const outcomes = new Map<Alert, Outcome | DomainError>();
  const failures: unknown[] = [];
  for (const [site, some] of Map.groupBy(alerts, (alert) => alert.site)) {
    const batch: Batch = { ...request, site, report: (alert, outcome) => outcomes.set(alert, outcome) };
    const { firing = [], resolved = [] } = Object.groupBy(some, ({ status }) => status);
    await inSequence(`${request.scope.tenant}/${site}`, async () => {
      if (firing.length > 0) await fireAlerts(batch, firing);
      if (resolved.length > 0) await endAlerts(batch, resolved);
    }).catch((e: unknown) => failures.push(e));
    const refused = firing.filter((alert) => outcomes.get(alert) instanceof DomainError);
    const cause = refused[0] && outcomes.get(refused[0]);
    if (cause instanceof DomainError) await reportRefused(request, refused, cause.message);
  }
  if (failures.length > 0) throw failures[0];
  return outcomes;
};
