/** A customer's site: what is installed there, how it is reached, and when it may be changed. */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { maintenance } from '../../delivery/freeze/schema.ts';
import { range, version } from '../../delivery/release/versions.ts';
import { cover, exclusions } from '../../delivery/site-data/schema.ts';
import { targetRef } from '../../delivery/upgrade/target/schema.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { secretName } from '../../input/secret-name.ts';
import { text } from '../../input/text.ts';
import { webUrl } from '../../input/web-url.ts';
import { httpAuth } from '../../prevention/probe/http-schema.ts';
import { contactList } from './contact.ts';
import { productId, registerId } from './id.ts';

/** Each name once. */
const listOf = <T extends z.ZodType>(item: T, key: string) =>
  z
    .array(item)
    .max(200)
    .superRefine((items, ctx) => {
      const names = items.map((one) => new Map<string, unknown>(Object.entries(Object(one))).get(key));
      names.forEach((one, i) => {
        if (names.indexOf(one) < i)
          ctx.addIssue({
            code: 'custom',
            params: { code: 'duplicate' },
            path: [i, key],
            ...msg('input.duplicate', { name: String(one) }),
          });
      });
    });

/** Other names by which messages refer to it. */
export const shortNames = z.array(z.string().trim().min(2).max(40)).max(20).optional();

export const siteRow = closed({
  id: registerId,
  name: text(200),
  customer: registerId,
  timeZone: text(64).default(defaultTimeZone),
  /** As people say it; what upgrades go by stands in `installed`. */
  installedVersion: text(60).optional(),
  database: text(120).optional(),
  modules: z.array(registerId).max(100).default([]),
  /** Where automated SQL checks connect: a named secret, `secret:NAME` or `env:NAME`. */
  connection: secretName.optional(),
  /** A role that can only read, preferred by every SQL probe. Default: `connection`. */
  readOnlyConnection: secretName.optional(),
  /** The site agent that runs monitors and health checks. Without one, the worker does. */
  checkAgent: registerId.optional(),
  /** Base address of the site's ERP, for HTTP probes. */
  url: webUrl.optional(),
  /** Base address of the Prometheus that watches the site. */
  prometheus: webUrl.optional(),
  /** The password, token or tenant header that it needs. */
  prometheusAuth: httpAuth.optional(),
  /** The secrets that its HTTP probes may send, under the names that the probes use. */
  secrets: z
    .record(z.string().regex(/^[A-Z][A-Z0-9_]{0,62}$/, rule('site.secretKey')), secretName)
    .optional(),
  /** How steps of an upgrade are carried out there. */
  target: targetRef.optional(),
  /** They add to the product file's. A site with an agent has its `cover` in the agent's file. */
  cover: cover.optional(),
  exclude: exclusions.optional(),
  /** How long upgrades' backups and artifacts are kept, and how many upgrades stay reversible. Absent: for ever. */
  retention: closed({
    days: z.int().min(1).max(36_500),
    upgrades: z.int().min(1).max(100).default(2),
  }).optional(),
  /** Sites of one ring are upgraded together: `internal`, `canary`, `general`. */
  ring: registerId.optional(),
  /** Not in productive use: upgrades are rehearsed here. */
  staging: z.boolean().optional(),
  /** The version of each product of ours. */
  installed: listOf(closed({ product: productId, version }), 'product').optional(),
  /** What it runs on, by the names releases use: `postgresql`, `debian`. */
  platforms: listOf(closed({ name: registerId, version: text(60) }), 'name').optional(),
  /** Configuration items that changes name: servers, settings, tables. */
  items: listOf(closed({ id: registerId, name: text(200), kind: text(60) }), 'id').optional(),
  customizations: listOf(
    closed({ id: registerId, name: text(200), product: productId, worksWith: range.optional() }),
    'id',
  ).optional(),
  /** By the wall clock of `timeZone`; without any, the site is never upgraded by itself. */
  maintenance: maintenance.optional(),
  /** Told of changes there, besides the contacts of the customer. */
  contacts: contactList.optional(),
  /** Person who is told when the customer is silent. */
  accountManager: registerId.optional(),
  shortNames,
});
