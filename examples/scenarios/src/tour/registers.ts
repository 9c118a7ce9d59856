/** Enters the tour's systems into Perennial. The upgrades have customers of their own, because Acme has a notice period. */
import { type Call, Refused } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';
import { contractOf, customers, release, rowOf } from '../demo/registers.ts';
import type { Systems } from './systems.ts';

const reason = 'sites of the demo ERP';

const names: Record<string, string> = {
  'demo-north': '北辰医疗 Beichen',
  'demo-south': '南岭器械 Nanling',
  'demo-staging': '演练环境 Staging',
  'demo-1': '广州工厂 Guangzhou',
  'demo-2': '沈阳工厂 Shenyang',
  'demo-3': '深圳仓库 Shenzhen',
  'demo-4': '大连仓库 Dalian',
};

/** Safe to repeat until a site is upgraded. */
export const enterSystems = async (call: Call, { places, secrets }: Systems): Promise<void> => {
  const put = (register: string, rows: { id: string }[]) =>
    call('PUT', `/v1/registers/${register}`, z.unknown(), {
      rows: rows.map((row) => ({ ...row, name: names[row.id] })),
      reason,
    });
  const addOnce = (path: string, body: object) =>
    call('POST', path, z.unknown(), body).catch((error: unknown) => {
      if (!(error instanceof Refused && error.status === 409)) throw error;
    });
  for (const [name, value] of Object.entries(secrets))
    await call('POST', '/v1/secrets', z.unknown(), { name, value, reason });
  await put(
    'customers',
    customers.map((id) => ({ id, contacts: [{ name: '信息科 IT', email: `it@${id}.example` }] })),
  );
  for (const id of customers) await addOnce('/v1/contracts', contractOf(id, new Date().getUTCFullYear()));
  await put(
    'sites',
    places.map((place, i) => rowOf(place, i, 'secret')),
  );
  await addOnce('/v1/releases', release);
};
