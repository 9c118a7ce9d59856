import { customerRow, personRow } from '@perennial/domain/register/schema';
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
      { name: 'erased person gf' },
    ]);
    expect((await registers.get(scope, 'customers', 'peak'))?.name).toBe('苏州高峰医疗器械有限公司');
  });
};
