/** The contract year and problems, by keyboard. */
import { execFile } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { choose, closeDialog, openDialog, press, typeInto } from '../browser/keyboard.ts';
import type { Its, World } from './world.ts';

const run = promisify(execFile);

const firstYearPath = async ({ aside, scope }: World): Promise<string> => {
  const { id, from } =
    (await aside.store.contracts.get(scope, 'acme-service')) ?? expect.fail('no demo contract');
  return `/contract-years/${id}.${from.slice(0, 4)}?lang=en`;
};

export const yearJourneys = (its: Its): void => {
  test('a customer opens a cell of the contract year', async () => {
    const { visits } = its();
    await visits.become('customer');
    const page = await visits.open(await firstYearPath(its()));
    const cell = await openDialog(page, page.getByRole('button', { name: /^Training, / }).last());
    await cell.getByText('Completed by a finished training session.').or(cell.getByText('Done')).waitFor();
    await expect.poll(() => cell.textContent()).toContain('何静');
    await closeDialog(page);
  });

  test('the customer’s owner downloads the year’s evidence, which verifies, and opens the statement', async () => {
    const { visits, folder } = its();
    await visits.become('customer-owner');
    const page = await visits.open(await firstYearPath(its()));
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      press(page, page.getByRole('link', { name: 'Download the evidence' })),
    ]);
    const dir = await mkdtemp(join(folder, 'year-'));
    await run('tar', ['-xzf', await download.path(), '-C', dir]);
    expect((await run('python3', [join(dir, 'verify.py')])).stdout).toContain('files match the audit log');
    await press(page, page.getByRole('link', { name: 'Statement of account' }));
    await page.getByRole('row', { name: /^[\d-]+ Fee.*1,200,000\.00/ }).waitFor();

    await page.setViewportSize({ width: 390, height: 844 });
    const amount = page.getByRole('row', { name: 'Amount ¥1,200,000.00', exact: true }).first();
    await expect.poll(() => amount.evaluate((row) => row.getBoundingClientRect().right)).toBeLessThan(390);
  });

  test('a lead enters an opening position, and removes it again', async () => {
    const { visits, aside, scope } = its();
    await visits.become('lead');
    const page = await visits.open('/contracts/acme-service?lang=zh-CN');
    const edit = () => openDialog(page, page.getByRole('button', { name: '录入期初数据' }));
    const form = await edit();
    await typeInto(page, form.getByLabel('期初已收款'), '864.5');
    await press(page, form.getByRole('button', { name: '添加已用额度' }));
    await choose(page, form.getByRole('combobox', { name: '服务' }), '培训');
    await typeInto(page, form.getByLabel('已用（次、天或小时）'), '1');
    await press(page, form.getByRole('button', { name: '保存' }));
    await page.getByRole('row', { name: /期初已收款.*864\.50/ }).waitFor();
    await page.getByRole('row', { name: /期初已用额度.*培训/ }).waitFor();
    await form.waitFor({ state: 'detached' });

    await edit();
    await form.getByLabel('期初已收款').clear();
    await press(page, form.getByRole('button', { name: /删除|移除/ }));
    await typeInto(page, form.getByLabel('原因'), '录错合同');
    await press(page, form.getByRole('button', { name: '保存' }));
    await form.waitFor({ state: 'detached' });
    const { paid, used } = await aside.store.openings.get(scope, 'acme-service');
    expect([paid, used]).toEqual([undefined, []]);
  });

  test('an engineer opens a problem, and records its root cause', async () => {
    const { visits, aside, scope } = its();
    await visits.become('engineer');
    const page = await visits.open('/problems?lang=en');
    const opening = await openDialog(page, page.getByRole('button', { name: 'Open a problem' }));
    await typeInto(page, opening.getByRole('textbox', { name: 'Title' }), 'Labels fail');
    await typeInto(page, opening.getByRole('textbox', { name: 'Incident tickets' }), 't-1001, T-1002');
    await press(page, opening.getByRole('button', { name: 'Open a problem' }));
    await page.getByRole('heading', { name: /Labels fail/ }).waitFor();

    const cause = await openDialog(page, page.getByRole('button', { name: 'Record the root cause' }));
    await typeInto(page, cause.getByRole('textbox', { name: 'Five whys' }), 'No template\nNo review');
    await choose(page, cause.getByRole('combobox', { name: 'Category' }), 'Process');
    await typeInto(page, cause.getByRole('textbox', { name: 'Root cause' }), 'Nobody reviews templates');
    await press(page, cause.getByRole('button', { name: 'Record the root cause' }));
    await cause.waitFor({ state: 'detached' });
    await page.getByText('Nobody reviews templates').waitFor();
    const stored = await aside.store.problems.get(scope, /PB-\d+/.exec(page.url())?.[0] ?? '');
    expect(stored.causes).toMatchObject([{ category: 'process', whys: ['No template', 'No review'] }]);
    expect(stored.incidents).toHaveLength(2);
  });
};
