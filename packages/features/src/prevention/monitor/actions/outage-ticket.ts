/** The ticket of an outage: opening it once, and keeping it informed. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { priorityOf } from '@perennial/domain/desk/alert/priority';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { CommandName } from '@perennial/domain/desk/ticket/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Monitor, Outage } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';
import { giveSystemCommand } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { localeOfSite, openFinding } from '../../../desk/ticket/actions/finding.ts';
import { siteHistory } from '../../../desk/ticket/queries/site-history.ts';
import { outageTexts } from './outage-text.ts';

type Context = {
  deps: UseCaseDeps;
  scope: Scope;
  site: Site;
  monitors: readonly Monitor[];
  outages: readonly Outage[];
};

/** A failure that returns within this time goes on the same ticket, if that is still unresolved. */
export const reopenWithinMs = 3_600_000;

/**
 * From this repeat on, the site counts as unstable: further failures are internal notes, and a recovery is announced only
 * when it has lasted `reopenWithinMs`. So the last mail never says that a failing site works.
 */
const unstableFrom = 2;

const recentMs = 7 * 86_400_000;

const earlierOutage = async (
  { deps, scope, outages }: Context,
  outage: Outage,
): Promise<Outage | undefined> => {
  const earlier = outages.findLast(
    ({ ticket, monitors, from, to }) =>
      ticket &&
      monitors.includes(outage.cause) &&
      from < outage.from &&
      to !== undefined &&
      (outage.late || outage.from - to < reopenWithinMs),
  );
  const record = earlier?.ticket && (await deps.store.tickets.get(scope, earlier.ticket))?.record;
  return record && isUnresolved(record) && record.level <= outage.level ? earlier : undefined;
};

const open = async (context: Context, outage: Outage, key: string): Promise<string> => {
  const { deps, scope, site, monitors } = context;
  const { store } = deps;
  const settings = monitors.find(({ id }) => id === outage.cause)?.settings;
  const [all, watched] = await Promise.all([
    siteHistory(store, scope, site.id, { before: deps.now(), limit: 50 }),
    settings?.interface && store.registers.get(scope, 'interfaces', settings.interface.id),
  ]);
  const changes = all.filter(({ at }) => at > outage.from - recentMs);
  const { impact, urgency } = priorityOf(outage.level, []);
  return openFinding(deps, scope, {
    texts: (locale) =>
      outageTexts({ outage, site, monitors, now: deps.now() }, locale).ticket(changes, watched),
    key,
    site: site.id,
    module: settings?.module,
    impact,
    urgency,
    level: outage.level,
    ...(watched && { class: 'interface' }),
  });
};

/** Changes `outage`, and stores it. */
export const openOutageTicket = async (context: Context, outage: Outage): Promise<void> => {
  const { deps, scope } = context;
  if (outage.ticket !== undefined || (outage.refused !== undefined && outage.to !== undefined)) return;
  const key = `outage/${outage.site}/${outage.id}`;
  try {
    const own = (await deps.store.tickets.findRequest(scope, key))?.no;
    const earlier = own === undefined ? await earlierOutage(context, outage) : undefined;
    outage.ticket = own ?? earlier?.ticket ?? (await open(context, outage, key));
    if (earlier && outage.from - (earlier.to ?? 0) < reopenWithinMs)
      outage.repeats = (earlier.repeats ?? 0) + 1;
    const ended = outage.late && !earlier;
    outage.noted = {
      monitors: earlier ? 0 : outage.monitors.length,
      level: outage.level,
      ...(ended && { ended }),
    };
    delete outage.refused;
  } catch (e) {
    // Such as a customer without a contract. Anything else is retried with the review.
    const isRefusal =
      e instanceof DomainError && /^(?:request\.invalid|entitlement\.|approval\.needed)/.test(e.code);
    if (!isRefusal) throw e;
    deps.logger.error(
      { err: e, tenant: scope.tenant, outage: key },
      'failed to open the ticket of an outage',
    );
    outage.refused = e.message;
  }
  await deps.store.outages.put(outage);
};

/** The register names an owner in free text: a person's id or name, or a group's. */
const ownerOf = async (
  { deps: { store }, scope }: Context,
  id: string,
  ticket: TicketRecord,
): Promise<CommandBodies['assign']> => {
  const owner = (await store.registers.get(scope, 'interfaces', id))?.owner;
  const isNamed = (one: { id: string; name: string }) => one.id === owner || one.name === owner;
  const staff = await store.registers.ticketStaff(scope);
  const person = [...staff.values()].find((one) => isNamed(one) && one.canWork);
  if (person) return { assignee: person.id };
  const groups = await everyItem((page) => store.registers.list(scope, 'groups', page));
  const group = (groups.find(isNamed) ?? ticket.context.routing.interface)?.id;
  return group === undefined || group === ticket.group ? {} : { group };
};

/** The milliseconds until an unstable site's recovery is announced, if that is still to come. */
export const heldForMs = ({ to, repeats = 0, noted }: Outage, now: number): number | undefined =>
  to !== undefined && repeats >= unstableFrom && !noted?.ended && now < to + reopenWithinMs
    ? to + reopenWithinMs - now
    : undefined;

/** Assigns an interface's ticket, and notes further failures and the recovery. */
export const noteOnTicket = async (context: Context, outage: Outage): Promise<void> => {
  const { deps, scope, site, monitors, outages } = context;
  const { ticket: no, noted, level, to, repeats = 0 } = outage;
  if (no === undefined || !noted) return;
  const isFollowed = outages.some((one) => one.ticket === no && one.from > outage.from);
  const isHeld =
    to !== undefined &&
    repeats >= unstableFrom &&
    (isFollowed || heldForMs(outage, deps.now()) !== undefined);
  const watched = monitors.find(({ id }) => id === outage.cause)?.settings.interface;
  const due = {
    assign: watched && !noted.assigned,
    raise: level < noted.level,
    more: outage.monitors.length > noted.monitors,
    hold: isHeld && !noted.held && !noted.ended,
    end: to !== undefined && !noted.ended && !isHeld,
  };
  if (!Object.values(due).some(Boolean)) return;
  const [found, locale] = await Promise.all([
    deps.store.tickets.get(scope, no),
    localeOfSite(deps, scope, site.id),
  ]);
  const texts = outageTexts({ outage, site, monitors, now: deps.now() }, locale);
  const give = async <N extends CommandName>(
    name: N,
    step: string,
    body: CommandBodies[N],
  ): Promise<void> => {
    if (found?.archived === false)
      await giveSystemCommand(deps, scope, found.record, `outage/${outage.id}/${step}`, name, body);
  };
  if (due.raise && found && level < found.record.level)
    await give('priority', level, { level, reason: texts.raised() });
  if (due.assign && watched && found && found.record.assignee === undefined) {
    const owner = await ownerOf(context, watched.id, found.record);
    if (owner.assignee ?? owner.group) await give('assign', 'assign', owner);
  }
  if (due.more)
    await give('updates', `failed-${outage.monitors.length}`, {
      text: texts.more(noted.monitors, repeats === unstableFrom),
      visibility: noted.monitors === 0 && repeats <= unstableFrom ? 'public' : 'internal',
    });
  if (due.hold && to !== undefined)
    await give('updates', 'held', { text: texts.ended(to), visibility: 'internal' });
  if (due.end && to !== undefined) {
    await give('updates', 'recovered', { text: texts.ended(to), visibility: 'public' });
    await give('alert-ended', 'ended', { endedAt: to });
  }
  outage.noted = {
    ...noted,
    monitors: outage.monitors.length,
    level,
    ...(watched && { assigned: true }),
    ...(due.hold && { held: true }),
    ...(due.end && { ended: true }),
  };
  await deps.store.outages.put(outage);
};
