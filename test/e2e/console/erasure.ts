import { customerRow, personRow } from '@perennial/domain/customers/register/schema';
import { expect, test } from 'vitest';
import { fillIn, submit } from './setup.ts';
import type { Its } from './world.ts';

export const erasureJourneys = (its: Its): void => {
  test('two administrators erase a person, and only the ticked match changes', async () => {
    const { visits, aside, scope } = its();
    const { registers } = aside.store;
    const customers = [
      { id: 'own', name: 'Own', contacts: [{ name: '高峰', phone: '13900001111' }] },
      { id: 'peak', name: '苏州高峰医疗器械有限公司' },
    ];
    await registers.put(
      scope,
      'customers',
      customers.map((row) => customerRow.parse(row)),
      undefined,
    );
    await registers.put(
      scope,
      'people',
      [personRow.parse({ id: 'gf', name: '高峰', customer: 'own' })],
      undefined,
    );
    for (const [role, name] of [
      ['administrator', 'Request erasure'],
      ['security-administrator', 'Confirm erasure'],
    ] as const) {
      await visits.become(role);
      const own = await visits.open('/admin?tab=people&person=gf');
      await own.getByRole('button', { name }).click();
      await fillIn(own.getByRole('dialog'), { Reason: 'written request' });
      await submit(own.getByRole('dialog'));
    }
    const { page } = visits.desk();
    const dialog = page.getByRole('dialog');
    await page.getByRole('checkbox', { name: 'customers/own: 高峰 · 13900001111' }).check();
    await page.getByText(/^Partly erased/).waitFor();
    await page.getByRole('button', { name: 'Finish review' }).click();
    await dialog.getByLabel(/^Keep the unticked/).check();
    await fillIn(dialog, { Reason: 'the company only shares the name' });
    await submit(dialog);
    await page.getByText('0 open, 0 waiting to be erased, 1 erased').waitFor();
    expect((await registers.get(scope, 'customers', 'own'))?.contacts).toEqual([
      { name: expect.stringMatching(/^erased person [\da-f]{8}$/) },
    ]);
    expect((await registers.get(scope, 'customers', 'peak'))?.name).toBe('苏州高峰医疗器械有限公司');
  });

  test('a contact without an account is erased from her customer’s page', async () => {
    const { visits, aside, scope } = its();
    const { registers } = aside.store;
    const contacts = [{ name: '钱小雨', email: 'qian@leaving.example' }];
    await registers.put(
      scope,
      'customers',
      [customerRow.parse({ id: 'leaving', name: 'Leaving', contacts })],
      undefined,
    );
    for (const [role, path, names] of [
      ['administrator', '/customers/leaving', [['button', 'Erase data of 钱小雨']]],
      [
        'security-administrator',
        '/admin?tab=people',
        [
          ['link', '钱小雨'],
          ['button', 'Confirm erasure'],
        ],
      ],
    ] as const) {
      await visits.become(role);
      const page = await visits.open(path);
      for (const [kind, name] of names) await page.getByRole(kind, { name }).click();
      await fillIn(page.getByRole('dialog'), { Reason: 'written request' });
      await submit(page.getByRole('dialog'));
      await page.waitForURL(/person=p-/);
    }
    await visits.desk().page.getByText('Erased', { exact: true }).waitFor();
    expect(JSON.stringify(await registers.get(scope, 'customers', 'leaving'))).not.toMatch(/钱小雨|qian@/);
  });
};
