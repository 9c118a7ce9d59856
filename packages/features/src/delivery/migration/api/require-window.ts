import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { frozenSpans } from '@perennial/domain/delivery/freeze/frozen';
import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { refusedBy } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { siteSchedule } from '@perennial/store/delivery/site/schedule';
import type { Store } from '../../../store.ts';

/**
 * The old system is never stopped during a change freeze and, if the plan says so, only in a maintenance window of its site.
 * `at`: when the cut-over is called. @throws DomainError `migration.refused` with the instant from which it may be
 */
export const requireWindow = async (
  store: Store,
  scope: Scope,
  { tenant, planHash, site, terms: { countdownMs, freezeMs } }: MigrationRecord,
  at: number,
): Promise<void> => {
  const stored = await store.migrations.plan(tenant, planHash);
  const schedule = await siteSchedule(store, scope, site);
  const freezeAt = at + countdownMs;
  if (!stored?.plan.cutover?.withinWindows) {
    const [frozen] = schedule ? frozenSpans(schedule, freezeAt, freezeAt + freezeMs) : [];
    if (!schedule || !frozen) return;
    const until = isoIn(schedule.windows.timeZone)(frozen.to);
    const { en = '', zh = '' } = schedule.freezes.find(({ id }) => id === frozen.freeze)?.name ?? {};
    const name = msg('rollout.freezeName', { en, zh });
    throw refusedBy(
      'migration.refused',
      'window.closed',
      msg('migration.duringFreeze', { site, name, until }),
    );
  }
  const window = schedule && nextWindow(schedule, freezeAt, freezeMs);
  if (window?.from === freezeAt) return;
  const iso = isoIn(schedule?.windows.timeZone ?? 'UTC');
  const message = window
    ? msg('migration.outsideWindow', {
        site,
        time: iso(freezeAt),
        earliest: iso(window.from - countdownMs),
        opens: iso(window.from),
      })
    : msg('migration.noWindow', { site });
  throw refusedBy('migration.refused', 'window.closed', message);
};
