import { documentPage } from '@perennial/report-layout/page/page';
import { openPrinter } from '@perennial/report-layout/page/printer';
import { afterAll, expect, test } from 'vitest';
import { balancesOf } from '../rules/view.ts';
import { statementDocument } from './document.ts';

const printer = openPrinter();
afterAll(() => printer.close());

const period = { name: '2026', from: '2026-01-01', to: '2026-12-31' };
const issuer = { name: '宁波甬信软件有限公司', hotline: '0574-88886666' };
const payee = {
  accountName: issuer.name,
  bank: '宁波银行鄞州支行',
  account: '3301 0122 0001 23456',
  taxNumber: '91330212MA2XXXXX0A',
};
const entry = (_, i) => ({
  id: `fee/${i}`,
  kind: 'fee',
  about: '2026-02-15..2026-03-14',
  date: '2026-02-15',
  dueOn: '2026-02-15',
  amount: 300_000,
  link: '/',
});

test.each([
  ['zh-CN', 24, undefined],
  ['zh-CN', 18, { name: '钱建华', at: 0, authentication: 'mailed-code' }],
  ['en', 20, undefined],
])(
  'a statement in %s with %i lines says where to pay, on one page',
  async (lang, length, signer) => {
    const statement = {
      contract: 'c',
      customerName: '宁波康瑞医疗器械有限公司',
      currency: 'CNY',
      timeZone: 'Asia/Shanghai',
      period,
      through: period.to,
      invoiced: 1_200_000,
      ...balancesOf(Array.from({ length }, entry), period, []),
    };
    const loaded = {
      statement,
      payee,
      signer,
      no: 'ST-1001',
      hash: 'a'.repeat(64),
      state: signer ? 'confirmed' : 'pending',
    };
    const nameOf = (_, id) => (id === 'c' ? 'YX-2026-001 年度服务合同' : id);
    const page = await documentPage(statementDocument(loaded, lang, { issuer, nameOf }), { issuer });
    for (const text of Object.values(payee)) expect(page).toContain(text);
    expect(page).not.toContain('服务商');
    const pdf = Buffer.from(await printer.print(page));
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  },
  120_000,
);
