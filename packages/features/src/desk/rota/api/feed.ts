/**
 * The rotas as an iCalendar feed. Calendar programs cannot sign in, so its URL holds a secret. That is stored as a key
 * which can call nothing, and so is audited, listed and revoked like any other.
 */
import { randomBytes } from 'node:crypto';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError, notFound } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { type Locale, readerLocale } from '@perennial/messages/translate';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { route } from '@perennial/service-kit/route';
import ICAL from 'ical.js';
import type { Routes } from '../../../api-deps.ts';
import { type Schedule, schedules } from '../actions/schedule.ts';
import { feedSchema } from './responses.ts';

const feedPath = '/hooks/on-call/:token/:file';

const component = (name: string, properties: Record<string, string | ICAL.Time>): ICAL.Component => {
  const made = new ICAL.Component(name);
  for (const [key, value] of Object.entries(properties)) made.addPropertyWithValue(key, value);
  return made;
};

const utc = (at: number): ICAL.Time => ICAL.Time.fromJSDate(new Date(at), true);

const calendarOf = (
  all: Schedule[],
  reader: { tenant: string; locale: Locale; only: string | undefined },
  now: number,
): string => {
  const t = mailMessages(reader.locale);
  const calendar = component('vcalendar', {
    'version': '2.0',
    'prodid': '-//Perennial//On-call//EN',
    'x-wr-calname': t('rota.calendar'),
    'x-published-ttl': 'PT1H',
  });
  for (const { rota, shifts, people } of all)
    for (const { from, to, person } of shifts) {
      if (person === undefined || (reader.only ?? person) !== person) continue;
      const summary = oneLine(
        t('rota.event', { person: people.get(person)?.name ?? person, rota: rota.name }),
      );
      const uid = `${from}.${rota.id}@${reader.tenant}.perennial`;
      calendar.addSubcomponent(
        component('vevent', {
          uid,
          dtstamp: utc(now),
          dtstart: utc(from),
          dtend: utc(to),
          summary,
          transp: 'TRANSPARENT',
        }),
      );
    }
  return `${calendar}\r\n`;
};

export const rotaFeedRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'post',
    path: '/v1/on-call/feed',
    permission: 'on-call.read',
    summary: 'Create a secret calendar address',
    description: "It is returned only once, and replaces the caller's earlier one.",
    tag: 'On-call',
    statuses: { 201: 'The paths of the calendars' },
    response: feedSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const person = scope.actor.id;
      if (scope.actor.kind !== 'person') throw new DomainError('auth.forbidden', msg('rota.feedNeedsPerson'));
      for (const key of await store.keys.list(scope))
        if (key.feed && key.person === person && key.revokedAt === undefined)
          await store.keys.revoke(scope, key.id, 'Replaced by a new calendar address');
      const grant = { role: 'agent', feed: true, person, name: '值班日历 On-call calendar' } as const;
      const secret = `cal_${randomBytes(32).toString('base64url')}`;
      await store.keys.create(scope, { ...grant, expiresAt: now() + 5 * 366 * dayMs }, secret);
      return respond(
        { mine: `/hooks/on-call/${secret}/mine.ics`, all: `/hooks/on-call/${secret}/all.ics` },
        201,
      );
    },
  });
  declareRoute(app, 'get', feedPath, { public: 'calendar programs cannot sign in; the path holds a secret' });
  app.get(feedPath, async (c) => {
    const { token, file } = c.req.param();
    const key = await store.keys.find(token);
    if (
      !key?.feed ||
      key.revokedAt !== undefined ||
      key.expiresAt <= now() ||
      !['mine.ics', 'all.ics'].includes(file)
    )
      throw notFound(msg('rota.noFeed'));
    const { tenant, person = '' } = key;
    const scope: Scope = { tenant, actor: systemActor, requestId: c.var.requestId };
    const locale = readerLocale(await store.registers.get(scope, 'people', person));
    const all = await schedules(store, scope, now() - 30 * dayMs, now() + 180 * dayMs);
    const text = calendarOf(all, { tenant, locale, only: file === 'mine.ics' ? person : undefined }, now());
    return c.body(text, 200, { 'Content-Type': 'text/calendar; charset=utf-8', 'Cache-Control': 'no-store' });
  });
};
