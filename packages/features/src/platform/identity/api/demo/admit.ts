/** Who may use the demo's shortcuts: a visitor on this machine who has the link's secret. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type DomainError, notFound } from '@perennial/domain/errors';
import { isWithin } from '@perennial/domain/platform/net/address';
import { roles } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { clientAddressOf } from '@perennial/service-kit/client-address';
import { requireOwnOrigin } from '@perennial/service-kit/credential';
import type { Context } from 'hono';
import { getCookie } from 'hono/cookie';
import { z } from 'zod';

const readyFile = z.object({
  demoLink: z.url(),
  people: z.partialRecord(z.enum(roles), z.object({ email: z.string(), password: z.string() })),
});

export type DemoPeople = z.output<typeof readyFile>['people'];

export const noDemo = (): DomainError => notFound(msg('account.noDemo'));

export const readDemoFile = (dir: string, name: string): unknown => {
  const file = join(dir, name);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
};

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** `dir` is the local stack's data folder. @throws DomainError `notFound`, or `auth.forbidden` for another site's page */
export const admitVisitor = (c: Context<AppEnv>, dir: string, origins: readonly string[]): DemoPeople => {
  const secret = getCookie(c, 'perennial_demo');
  if (!secret || !isWithin(clientAddressOf(c) ?? '', ['127.0.0.0/8', '::1/128'])) throw noDemo();
  const demo = readyFile.safeParse(readDemoFile(dir, 'ready.json')).data;
  if (!demo || !timingSafeEqual(digest(`#${secret}`), digest(new URL(demo.demoLink).hash))) throw noDemo();
  requireOwnOrigin(c, { text: secret, via: 'cookie' }, origins);
  return demo.people;
};
