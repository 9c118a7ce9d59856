/** A listener that is killed when it has fetched a mail, just before it would store it. Arguments: store URI, master key. */

import { openStore } from '@perennial/features/open-store';
import { createLogger } from '@perennial/service-kit/logger';
import { runMailboxes } from '../listen.ts';

const [uri = '', key = ''] = process.argv.slice(2);
const store = openStore({ uri, masterKey: Buffer.from(key, 'hex') });
const accept: typeof store.inbound.accept = (tenant, drafts, cursor) => {
  if (drafts.length > 0) process.kill(process.pid, 'SIGKILL');
  return store.inbound.accept(tenant, drafts, cursor);
};
runMailboxes(
  {
    store: { ...store, inbound: { ...store.inbound, accept } },
    now: Date.now,
    logger: createLogger('test', 'silent'),
    allow: ['127.0.0.1'],
  },
  { reloadMs: 30, leaseMs: 300 },
);
