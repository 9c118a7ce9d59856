import { wecomApi } from '@perennial/channels/wecom/api';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { afterAll, beforeAll } from 'vitest';
import { openProviderWorld, type ProviderWorld } from '../../../testing/provider-world.ts';
import { drainInbound } from '../../inbound/actions/drain.ts';
import { kfSyncWork } from '../actions/kf-sync.ts';

let w: ProviderWorld;
let foreignTicket: string;

beforeAll(async () => {
  w = await openProviderWorld();
  await w.setUp(w.wecom.channels.kf);
  await w.addPerson('chen', { customer: 'acme', contacts: { wecom: 'wm-known' } });
  foreignTicket = await w.open({ site: 'bohai-tianjin', title: 'Only for Bohai' });
});
afterAll(() => w.close());

inboundContract('WeChat customer service', () => ({
  channel: 'wecom',
  store: w.store,
  tenant: 'north',
  customer: 'acme',
  foreignTicket,
  async submit({ id, text, from }) {
    await w.post(
      w.wecom.kf.write(`wm-${from}`, { raw: { msgid: id, msgtype: 'text', text: { content: text } } }),
      'kf',
    );
    const sync = kfSyncWork({ ...w.deps, holder: 'test', api: wecomApi(w.allow, w.deps.now) });
    while (await sync());
    while (await drainInbound(w.deps));
  },
}));
