/** Makes the local mail viewer the demo vendor's mail gateway. */
import { emailGatewayKind } from '@perennial/domain/desk/channel/kinds/email';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { type Gateway, gatewayFile, readGateway, viewerServer } from '../mail/gateway.ts';
import { writeJson } from '../process/files.ts';
import { demoTenant } from './seed.ts';

const [id, address, name] = ['mail-viewer', 'support@vendor.example', '本地邮箱 Local mail viewer'];

/** Does nothing if the viewer's key is still known, so that a channel which somebody changed or deleted stays so. */
export const seedMailGateway = async (mongodb: string, dir: string, masterKey: Uint8Array): Promise<void> => {
  const store = openStore({ uri: mongodb, masterKey });
  try {
    if (await store.keys.find(readGateway(dir)?.key ?? '')) return;
    const scope: Scope = { tenant: demoTenant, actor: systemActor, requestId: 'demo-seed' };
    const settings = emailGatewayKind.settings.parse({ address, trustedServers: [viewerServer] });
    await store.channels.put(
      scope,
      { id, kind: 'email-gateway', name, enabled: true, settings, credentials: {} },
      'the demo',
    );
    const expiresAt = Date.now() + 365 * 86_400_000;
    const { secret } = await store.keys.create(scope, { role: 'agent', channel: id, name, expiresAt });
    writeJson(gatewayFile(dir), { key: secret, address, sender: 'wang.fang@acme.example' } satisfies Gateway);
  } finally {
    await store.close();
  }
};
