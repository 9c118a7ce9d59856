/** For `npm start`: a module whose self-diagnosis finds a fault, and a ticket with a remote session and a visit. */
import { moduleRow } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { Post } from './tickets.ts';

const udi = moduleRow.parse({
  id: 'udi',
  name: 'UDI reporting',
  nameZh: 'UDI 上报',
  ownerGroup: 'core',
  // Intake acts as the demo's sites, and has only the first of these paths.
  checks: [
    { id: 'udi-answers', kind: 'function', how: 'http', url: 'site:/healthz' },
    { id: 'udi-queue-empty', kind: 'data', how: 'http', url: 'site:/udi/queue' },
  ],
});

export const seedFieldSupport = async (store: Store, scope: Scope, post: Post): Promise<void> => {
  const reason = 'the demo of self-diagnosis';
  await store.registers.put(scope, 'modules', [udi], reason);
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  if (site && !site.modules.includes(udi.id))
    await store.registers.put(scope, 'sites', [{ ...site, modules: [...site.modules, udi.id] }], reason);
  const ticket = {
    title: '包装线扫码后不生成 UDI 标签',
    description: '二号包装线扫码后打印机没有反应，一号线正常。',
    site: 'acme-shanghai',
    module: 'production',
    impact: 'department',
    urgency: 'high',
    requester: { name: '王芳', email: 'wang.fang@acme.example', phone: '021-5555 0142' },
  };
  const { no } = await post('customer', '/v1/tickets', ticket, 'demo-field');
  const session = { tool: 'ToDesk', purpose: '查看打印服务的日志' };
  await post('agent', `/v1/tickets/${no}/remote-sessions`, session, 'demo-session');
  await post(
    'agent',
    `/v1/tickets/${no}/visits`,
    { engineer: 'wu-tao', purpose: '检查二号线的扫码枪和打印机' },
    'demo-visit',
  );
};
