/**
 * The registers a ticket draws its context from. Each row is owned by one vendor (tenant); ids are the
 * vendor's own short keys ("acme-shanghai"), unique per tenant and register.
 */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { z } from 'zod';
import { freezeRow } from '../../delivery/freeze/schema.ts';
import { isPublicMailDomain } from '../../desk/inbound/mail-domain.ts';
import { checkKinds, faultClasses, impacts, levels, urgencies } from '../../desk/ticket/rules.ts';
import { closed } from '../../input/closed.ts';
import { millisecondsIn } from '../../input/milliseconds.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { stepUrl, webUrl } from '../../input/web-url.ts';
import { preferredChannels } from '../../platform/notice/rules.ts';
import { expectedStatus, httpRequestFields } from '../../prevention/probe/http-schema.ts';
import { contactList, subscribed } from './contact.ts';
import { registerId } from './id.ts';
import { shortNames, siteRow } from './site.ts';
import { versionPlanRow } from './version-plan.ts';

export { registerId } from './id.ts';
export { siteRow } from './site.ts';

const instant = z.iso.datetime({ offset: true });
const wallTime = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, rule('input.clockTime'));

const mailDomain = z
  .string()
  .trim()
  .toLowerCase()
  .overwrite((domain) => domain.replace(/^@/, ''))
  .regex(z.regexes.domain, rule('customer.mailDomainFormat'))
  .refine((domain) => !isPublicMailDomain(domain), rule('customer.publicMailDomain'));

export const customerRow = closed({
  id: registerId,
  name: text(200),
  tier: z.enum(['standard', 'premium']).default('standard'),
  locale: z.enum(['zh-CN', 'en']).default('zh-CN'),
  contacts: contactList.default([]),
  /** A verified mail from one of these is the customer's, also from an address that nobody has listed. */
  mailDomains: z.array(mailDomain).max(20).optional(),
  /** Read-only once the customer exists: set by a workbook import, and cleared by `POST /v1/held-customers/release`. */
  notificationsHeld: z.literal(true).optional(),
  /** For a ticket from a message that names none of these. */
  ticketDefaults: closed({
    site: registerId.optional(),
    module: registerId.optional(),
    impact: z.enum(impacts).optional(),
    urgency: z.enum(urgencies).optional(),
  }).optional(),
});

export const automatedCheck = z.discriminatedUnion('how', [
  closed({
    id: registerId,
    kind: z.enum(checkKinds),
    how: z.literal('http'),
    url: stepUrl,
    ...httpRequestFields,
    expectStatus: expectedStatus.default(200),
    expectText: text(200).optional(),
    timeoutMs: millisecondsIn(100, 60_000).default(10_000),
  }),
  closed({
    id: registerId,
    kind: z.enum(checkKinds),
    how: z.literal('sql'),
    /** One read-only statement; it passes when its first column of its first row equals `expect`. */
    query: text(4000),
    expect: text(200),
    timeoutMs: millisecondsIn(100, 60_000).default(10_000),
  }),
  closed({
    id: registerId,
    kind: z.enum(checkKinds),
    how: z.literal('command'),
    /** Name of a command the worker was configured with (PERENNIAL_COMMANDS); never a shell line from here. */
    command: registerId,
    timeoutMs: millisecondsIn(100, 600_000).default(60_000),
  }),
]);

export const rollbackStep = z.discriminatedUnion('how', [
  closed({
    id: registerId,
    how: z.literal('http'),
    url: stepUrl,
    method: z.enum(['POST', 'PUT', 'DELETE']).default('POST'),
    timeoutMs: millisecondsIn(100, 600_000).default(60_000),
  }),
  closed({
    id: registerId,
    how: z.literal('command'),
    command: registerId,
    timeoutMs: millisecondsIn(100, 600_000).default(60_000),
  }),
]);

export const moduleRow = closed({
  id: registerId,
  name: text(200),
  nameZh: text(200).optional(),
  /** Core modules come first in a staged SLA. */
  core: z.boolean().default(false),
  ownerGroup: registerId,
  /** Groups for single fault classes; the owner group serves the rest. */
  groupByClass: z.partialRecord(z.enum(faultClasses), registerId).default({}),
  checks: z.array(automatedCheck).max(50).default([]),
  rollbackSteps: z.array(rollbackStep).max(50).default([]),
  shortNames,
  /** Its lot and document numbers: `#` is a digit, `@` a letter and `?` either. */
  numberPatterns: z
    .array(
      z
        .string()
        .trim()
        .regex(/^(?=.*[#@?])[^\\*[{]{4,40}$/, rule('ticket.numberPattern')),
    )
    .max(20)
    .optional(),
});

export const interfaceRow = closed({
  id: registerId,
  site: registerId,
  kind: z.enum(['MES', 'LIMS', 'CRM', 'WMS', 'PLM', 'QMS', 'OA', 'UDI', 'other']),
  name: text(200),
  owner: text(120),
  lastChange: instant.optional(),
  version: text(60).optional(),
});

export const changeRow = closed({
  id: registerId,
  site: registerId,
  module: registerId.optional(),
  what: text(2000),
  impact: text(2000).optional(),
  at: instant,
  by: text(120),
  /** The ticket, migration or upgrade it came from. */
  source: text(60).optional(),
});

export const groupRow = closed({
  id: registerId,
  name: text(200),
  lead: registerId.optional(),
  members: z.array(registerId).max(500).default([]),
});

export const personRow = closed({
  id: registerId,
  name: text(100),
  roles: z.array(text(40)).max(20).default([]),
  manager: registerId.optional(),
  groups: z.array(registerId).max(50).default([]),
  /** Set for people of a customer. */
  customer: registerId.optional(),
  locale: z.enum(['zh-CN', 'en']).default('zh-CN'),
  timeZone: text(64).default(defaultTimeZone),
  /** No calls between these wall times of the person's time zone, for tickets of these levels; P1 wakes by default. */
  quietHours: closed({
    from: wallTime,
    to: wallTime,
    levels: z.array(z.enum(levels)).default(['P2', 'P3']),
  }).optional(),
  /** The daily digest of leads; absent: daily. */
  digest: z.enum(['daily', 'off']).optional(),
  /** For people of a customer. */
  subscribed,
  /** Where notifications go first; email is the fallback. Absent: email. */
  preferredChannel: z.enum(preferredChannels).optional(),
  contacts: closed({
    email: z.email().optional(),
    phone: text(40).optional(),
    wecom: text(80).optional(),
  }).default({}),
  /** Read-only: set by `POST /v1/people/{id}/deactivate`. A deactivated person is never notified. */
  deactivatedAt: instant.optional(),
});

/** Who is on call when: people in turn, and shifts that were swapped. */
export const rotaRow = closed({
  id: registerId,
  name: text(200),
  timeZone: text(64).default(defaultTimeZone),
  people: z.array(registerId).min(1).max(100),
  /** It is paged for the P1 tickets of these groups. None: for those of the groups that no rota names. */
  groups: z.array(registerId).max(50).optional(),
  /** The first person's first day. */
  startsOn: z.iso.date(),
  handover: wallTime.default('09:00'),
  everyDays: z.int().min(1).max(366).default(7),
  swaps: z
    .array(
      closed({ from: instant, to: instant, person: registerId }).refine(
        (s) => Date.parse(s.to) > Date.parse(s.from),
        {
          path: ['to'],
          ...rule('input.afterFrom', { from: 'from' }),
        },
      ),
    )
    .max(500)
    .default([]),
  /** Read-only: the running and recent shifts at the last edit, which the new rotation does not change. */
  keptShifts: z
    .array(closed({ from: instant, to: instant, person: registerId }))
    .max(100)
    .optional(),
  /** Read-only: the position in `people` at which the rotation starts, so that the order continues after an edit. */
  offset: z.int().min(0).max(99).optional(),
});

export const webhookRow = closed({
  id: registerId,
  url: webUrl,
  /** Standard Webhooks secret, `whsec_` + base64 of 24 to 64 bytes; made when absent, shown once. */
  secret: z
    .string()
    .regex(/^whsec_[A-Za-z0-9+/=]{32,88}$/)
    .optional(),
  /** Narrows deliveries to one customer's tickets. */
  customer: registerId.optional(),
  active: z.boolean().default(true),
});

/** Terms that search and the chat treat as the same. */
export const synonymRow = closed({
  id: registerId,
  terms: z.array(z.string().trim().min(2).max(40)).min(2).max(12),
  active: z.boolean().default(true),
});

/** Alerts whose `severity` label is one of `values`, in any letter case, open tickets of this level. */
const alertSeverityRow = closed({
  id: registerId,
  values: z.array(z.string().trim().min(1).max(50)).min(1).max(50),
  level: z.enum(levels),
});

export const registers = {
  customers: customerRow,
  sites: siteRow,
  modules: moduleRow,
  interfaces: interfaceRow,
  changes: changeRow,
  groups: groupRow,
  people: personRow,
  rotas: rotaRow,
  webhooks: webhookRow,
  freezes: freezeRow,
  'version-plans': versionPlanRow,
  'alert-severities': alertSeverityRow,
  synonyms: synonymRow,
} as const;

export type RegisterName = keyof typeof registers;
export type RegisterRow<N extends RegisterName> = z.infer<(typeof registers)[N]>;
export type Customer = RegisterRow<'customers'>;
export type Site = RegisterRow<'sites'>;
export type Module = RegisterRow<'modules'>;
export type Interface = RegisterRow<'interfaces'>;
export type Group = RegisterRow<'groups'>;
export type Person = RegisterRow<'people'>;
export type Rota = RegisterRow<'rotas'>;
export type Webhook = RegisterRow<'webhooks'>;
export type VersionPlan = RegisterRow<'version-plans'>;
export type AlertSeverity = RegisterRow<'alert-severities'>;
export type AutomatedCheck = z.infer<typeof automatedCheck>;
export type RollbackStep = z.infer<typeof rollbackStep>;
