import { lookup } from 'node:dns';
import { once } from 'node:events';
import { Socket } from 'node:net';
import { isAddress, mayReach, type Reach } from '@perennial/domain/platform/net/address';
import { guardedLookup } from '@perennial/domain/platform/net/guarded-lookup';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { Endpoint } from '../database/link/dial.ts';
import { directLink, type Link } from '../database/link/tls.ts';

type Options = { allow: readonly string[]; trusted: boolean; atAgent?: boolean | undefined };

/**
 * What a database client connects through, to nowhere the operator has not opened. `allow`: `host`, `host:port` and
 * networks. `trusted`: the address is the operator's own, so that it may be internal. Sockets of this machine's file
 * system are not opened.
 */
export class GuardedSocket extends Socket {
  readonly #allow: readonly string[];
  readonly #trusted: boolean;
  readonly #atAgent: boolean;

  constructor({ allow, trusted, atAgent = false }: Options) {
    super();
    this.#allow = allow;
    this.#trusted = trusted;
    this.#atAgent = atAgent;
  }

  async openLink(endpoint: Endpoint | undefined): Promise<Link> {
    await once(this.connect(endpoint?.port, endpoint?.host), 'connect');
    this.setNoDelay();
    return this.#atAgent ? { stream: this, isPublic: false } : directLink(this);
  }

  override connect(port: unknown, host?: unknown): this {
    if (typeof port !== 'number' || typeof host !== 'string')
      return this.destroy(new Error('a database is named by host and port'));
    const open = this.#trusted || [host, `${host}:${port}`].some((one) => this.#allow.includes(one));
    const reach: Reach = { open, allow: this.#allow };
    if (isAddress(host) && !mayReach(host, reach))
      return this.destroy(new CodedError(msg('url.forbiddenAddress', { host })));
    return super.connect({
      port,
      host,
      lookup: guardedLookup(reach, (name, done) => lookup(name, { all: true }, done)),
    });
  }
}
