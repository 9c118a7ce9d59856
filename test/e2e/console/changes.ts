/** Changes, releases, freezes and regulations, managed in the browser. */

import { expect, test } from 'vitest';
import { choose, openDialog } from '../browser/keyboard.ts';
import { clippedOn, overflowOf } from '../browser/look-over.ts';
import { unfoldProof } from '../browser/unfold.ts';
import { fillIn, submit } from './setup.ts';
import { eventually, type Its } from './world.ts';

export const changeJourneys = (its: Its): void => {
  test('the signers of a change see its risk class, reason and evidence, and sign on a phone', async () => {
    const { visits, aside, scope, stack } = its();
    await visits.become('engineer');
    let page = await visits.open('/changes/new');
    await page.getByRole('radio', { name: 'Major' }).press('Space');
    await choose(page, page.getByRole('combobox', { name: 'Sites' }), 'Acme 上海');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Add evidence' }).click();
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'picks.txt', mimeType: 'text/plain', buffer: Buffer.from('200 ok') });
    await fillIn(page, {
      'Title': 'Pick by expiry',
      'Reason': '近效期批次积压',
      'Impact': 'Picking lists',
      'Rollback plan': 'Restore the rule',
      'What was tested': '200 picking lists',
      'Result': 'All in order',
    });
    await page.getByRole('button', { name: 'Create change' }).click();
    await submit(await openDialog(page, page.getByRole('button', { name: 'Request approval' })));
    const approval = `${page.url().split('/').at(-1)}.change.1`;
    await eventually(async () => expect(await aside.store.approvals.get(scope, approval)).toBeDefined());

    for (const role of ['qa', 'customer-owner'] as const) {
      page = await visits.become(role);
      await page.setViewportSize({ width: 390, height: 844 });
      const { intake, console: origin } = stack.ready;
      for (const url of [`${intake}/auth/step-up/${approval}`, `${origin}/approvals/${approval}`]) {
        await page.goto(url);
        await unfoldProof(page);
        const basis = page.getByRole('region', { name: 'What you are signing' });
        for (const text of ['Major', '近效期批次积压', 'All in order']) await basis.getByText(text).waitFor();
        const href = await basis.getByRole('link', { name: 'File 1' }).getAttribute('href');
        expect(await (await page.request.get(new URL(href ?? '', page.url()).href)).text()).toBe('200 ok');
      }
      // The emergency path is a separate, labelled choice, and only for the roles that have it.
      await expect
        .poll(() => page.getByRole('button', { name: 'Use the emergency path' }).count())
        .toBe(role === 'qa' ? 1 : 0);
    }
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    expect([await overflowOf(page), await clippedOn(page)]).toEqual([0, []]);
    await fillIn(sheet, {
      Password: visits.personOf('customer-owner').password,
      Authenticator: await visits.nextCodeOf('customer-owner'),
    });
    await submit(sheet);
    await eventually(async () =>
      expect((await aside.store.approvals.get(scope, approval))?.signatures).toMatchObject([
        { role: 'customer-owner', purpose: 'approve' },
      ]),
    );
  });

  test('a lead adds a regulation, completes and publishes its release, and sets a freeze', async () => {
    const { visits, aside, scope } = its();
    await visits.become('lead');
    const page = await visits.open('/changes?tab=regulations');
    const dialog = await openDialog(page, page.getByRole('button', { name: 'Add regulation' }));
    await fillIn(dialog, {
      'Chinese title': 'UDI 第四批',
      'English title': 'UDI, fourth batch',
      'Source': 'NMPA 117',
      'ID': 'udi-4',
      'Effective date': '2099-06-01',
      'Impact': 'Labels',
      'Rollback plan': 'Old labels',
      'Product': 'udi',
      'Version': '2.0.0',
    });
    await submit(dialog);
    await page.getByRole('link', { name: 'udi@2.0.0' }).click();
    await page.getByRole('link', { name: 'Edit draft' }).click();
    await fillIn(page, { 'English release notes': 'Prints the new carrier', 'Reason': 'notes' });
    await page.getByRole('button', { name: 'Save draft' }).click();
    await fillIn(await openDialog(page, page.getByRole('button', { name: 'Publish' })), { Reason: 'tested' });
    const read = () => aside.store.releases.get(scope, { product: 'udi', version: '2.0.0' });
    await aside.store.releases.put(scope, { ...(await read()), from: '>=1.5.0' }, 'a colleague’s edit');
    await dialog.locator('button[type=submit]').click();
    await dialog.getByText('has changed since you opened it').waitFor();
    expect(await read()).toMatchObject({ state: 'draft' });
    await page.getByText('>=1.5.0').waitFor();
    await submit(dialog);
    expect(await read()).toMatchObject({
      from: '>=1.5.0',
      state: 'released',
      regulations: ['udi-4'],
      notes: { en: 'Prints the new carrier' },
    });

    await visits.open('/changes?tab=freezes');
    await openDialog(page, page.getByRole('button', { name: 'Add freeze' }));
    await fillIn(dialog, {
      'Chinese name': '迎检',
      'English name': 'Audit',
      'First day': '2099-03-01',
      'Last day': '2099-03-05',
    });
    await submit(dialog);
    await fillIn(await openDialog(page, page.getByRole('button', { name: 'Edit Audit' })), {
      'Last day': '2099-03-09',
      'Reason': 'longer',
    });
    await submit(dialog);
    const freeze = await aside.store.registers.get(scope, 'freezes', 'audit');
    expect(freeze?.when).toEqual({ kind: 'span', from: '2099-03-01', to: '2099-03-09' });
  });
};
