/** ETag and If-Match, for the routes that name their `record`. */
import { may } from '@perennial/domain/platform/access/policy';
import {
  type Precondition,
  requireMatch,
  withPrecondition,
} from '@perennial/domain/platform/version/precondition';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Context } from 'hono';
import type { AppEnv } from './app-env.ts';
import type { Method, Permission, Routed } from './may-declare.ts';

export type Versioned = {
  /**
   * The record that the route reads or edits, as its audit stream: `problem/:no`. Besides the path's parameters it may
   * use `:tenant` and `:actor`. Write `contract/*` if the body names the record. The response gets an ETag, and an edit
   * takes If-Match.
   */
  record?: string;
  /** A workflow writes the record, so the store cannot refuse the edit. The handler must call `checkVersion`. */
  byWorkflow?: boolean;
};

type VersionedRoute = Versioned & { method: Method; permission: Permission };
type ReadEtag = (scope: Scope, record: string) => Promise<string>;
type Handle = (c: Context<AppEnv>, checkVersion: () => Promise<boolean>) => Promise<Response>;

const apps = new WeakMap<Routed, { readEtag: ReadEtag; edits: VersionedRoute[] }>();

/** Call before adding a route that names a record. */
export const provideVersions = (app: Routed, readEtag: ReadEtag): void => {
  apps.set(app, { readEtag, edits: [] });
};

/** Whether the caller has the permission of a route that edits records of this type. */
export const mayEditType = (app: Routed, scope: Scope, type: string): boolean =>
  (apps.get(app)?.edits ?? []).some(
    ({ record, permission }) =>
      record?.startsWith(`${type}/`) && typeof permission === 'string' && may(scope, permission),
  );

/**
 * A proxy that compresses a response changes its ETag: nginx marks it as weak, and Caddy and Apache append the
 * encoding. Shells drop quotes.
 */
const etagsIn = (header: string | undefined): string[] | undefined =>
  header
    ?.split(',')
    .map((one) => one.trim().replaceAll(/^W\/|"/g, ''))
    .map((one) => one.replace(/-(gzip|br|zstd)$/, ''))
    .map((one) => (one === '*' ? one : `"${one}"`));

export const versioned = (
  app: Routed,
  route: VersionedRoute,
  handle: Handle,
): ((c: Context<AppEnv>) => Promise<Response>) => {
  const { record: template, method, byWorkflow } = route;
  if (template === undefined) return (c) => handle(c, async () => false);
  const provided = apps.get(app);
  if (!provided) throw new Error(`Call provideVersions() before adding a route of ${template}`);
  if (method !== 'get') provided.edits.push(route);
  return async (c) => {
    const { scope } = c.var;
    const names: Record<string, string> = { tenant: scope.tenant, actor: scope.actor.id, ...c.req.param() };
    const record = template.replaceAll(/:(\w+)/g, (_, name: string) => names[name] ?? '');
    const current = (): Promise<string> => provided.readEtag(scope, record);
    const tagged = (response: Response, etag: string | undefined): Response => {
      if (etag !== undefined && response.ok) response.headers.set('ETag', etag);
      return response;
    };
    if (method === 'get') {
      // Read first: an ETag that is older than the body causes a conflict, but a newer one would lose an edit.
      const etag = await current();
      return tagged(await handle(c, async () => false), etag);
    }
    const etags = etagsIn(c.req.header('If-Match'));
    const checkVersion = async (): Promise<boolean> => {
      if (etags) requireMatch(record, etags, await current());
      return etags !== undefined && !etags.includes('*');
    };
    if (byWorkflow) return handle(c, checkVersion);
    // Refuses a stale request before it has any side effect. A missing record is left to the handler, for its 404.
    const before = etags && (await current());
    if (etags && before && before !== absentEtag) requireMatch(record, etags, before);
    const precondition: Precondition = { tenant: scope.tenant, record, etags, written: new Map() };
    const response = await withPrecondition(precondition, () => handle(c, checkVersion));
    const [written, ...others] = precondition.written.values();
    return tagged(response, others.length === 0 ? written : undefined);
  };
};
