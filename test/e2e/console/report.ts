/** The quarterly report: its metrics, its export, improvement actions and the QA review. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { choose, closeDialog, openDialog, press, typeInto } from '../browser/keyboard.ts';
import type { Its } from './world.ts';

export const reportJourneys = (its: Its): void => {
  test('an exported report has the hash that the audit log records', async () => {
    const { visits, stack, aside, scope } = its();
    await visits.become('lead');
    const page = await visits.open('/reports?contract=acme-service');
    const figure = await openDialog(page, page.getByRole('button', { name: /^SLA attainment/ }));
    await figure.getByText('Formula').waitFor();
    await closeDialog(page);
    const address = await page.getByRole('link', { name: 'JSON' }).getAttribute('href');
    const at = new URL(address ?? '', stack.ready.console);
    const file = await page.request.get(at.href);
    const hash = createHash('sha256')
      .update(await file.body())
      .digest('hex');
    expect(file.headers()['x-report-hash']).toBe(hash);
    const record = `quarterly-report/acme-service.${at.searchParams.get('period')}`;
    const { items } = await aside.store.audit.stream(scope, record, { limit: 9 });
    expect(JSON.stringify(items)).toContain(hash);
  });

  test('a project manager adds an improvement action and reviews a sampled ticket', async () => {
    const { visits, aside, scope, stack } = its();
    await visits.become('project-manager');
    const page = await visits.open('/reports?contract=acme-service&lang=en');
    const action = await openDialog(page, page.getByRole('button', { name: 'Add action' }));
    const what = 'Replay a day of orders first';
    await typeInto(page, action.getByRole('textbox', { name: 'Action' }), what);
    await choose(page, action.getByRole('combobox', { name: 'Owner' }), '李伟');
    await action.getByLabel('Due').fill('2099-12-31');
    await press(page, action.getByRole('button', { name: 'Add action' }));
    await action.waitFor({ state: 'detached' });
    await page.getByRole('cell', { name: what }).waitFor();
    const { items: open } = await aside.store.improvements.list(scope, {
      contract: 'acme-service',
      state: 'open',
    });
    expect(open.at(-1)).toMatchObject({ what, owner: 'li-wei', dueOn: '2099-12-31' });

    const review = await openDialog(page, page.getByRole('button', { name: 'Review and sign: T-1006' }));
    await typeInto(page, review.getByRole('textbox', { name: 'What you checked' }), 'the customer asked');
    await press(page, review.getByRole('button', { name: 'Review and sign' }));
    // It closes once its answer has come.
    await review.waitFor({ state: 'hidden' });
    const address = await page.getByRole('link', { name: 'JSON' }).getAttribute('href');
    const period = new URL(address ?? '', stack.ready.console).searchParams.get('period') ?? '';
    const signed = await aside.store.oversight.reviews(scope, { contract: 'acme-service', period });
    expect(signed).toMatchObject([{ ticket: 'T-1006', verdict: 'in-order' }]);
  });
};
