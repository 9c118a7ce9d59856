import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { terminal } from '@perennial/cli/testing/terminal';
import { withPast } from '@perennial/devstack/demo/year/past';
import { seedSurveys } from '@perennial/devstack/demo/year/surveys';
import { seedTraining } from '@perennial/devstack/demo/year/training';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { expect, test } from 'vitest';
import { unfoldProof } from '../browser/unfold.ts';
import { eventually, type Its, type World } from './world.ts';

/** Seeds the demo's documents, courses and surveys once, over the last 365 days whatever today's date is. */
export const seedTrainingYear = async ({ stack, aside, scope }: World): Promise<void> => {
  if (await aside.store.courses.get(scope, 'warehouse')) return;
  await withPast({ uri: stack.ready.mongodb, contract: 'acme-service', until: Date.now() }, async (past) => {
    const offset = Math.floor((past.until - startOf(past.contract)) / 86_400_000) - 365;
    for (const seed of [seedTraining, seedSurveys])
      await seed({ ...past, on: (day, work) => past.on(day + offset, work) });
  });
};

export const trainingJourneys = (its: Its): void => {
  test('a revision is written, submitted and shown to its reviewer with its changes, and readers do not see it', async () => {
    await seedTrainingYear(its());
    const { visits } = its();
    await visits.become('engineer');
    let page = await visits.open('/documents/DOC-1002/edit?lang=en');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.getByRole('textbox', { name: 'Text' }).fill('Lock the screen. <img src=x onerror=alert(1)>');
    await page.getByRole('textbox', { name: 'What changed, and why' }).fill('Shorter');
    await button('Save draft').click();
    await button('Submit for review').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Submit for review' }).click();
    await page.getByRole('link', { name: 'Open approval' }).waitFor();

    page = await visits.become('lead');
    // The link is there before the approval is, so the page must ask again.
    await page.route('**/v1/approvals/DOC-1002.review.2', (route) => route.fulfill({ status: 404 }), {
      times: 1,
    });
    await visits.open('/approvals/DOC-1002.review.2?lang=en');
    await unfoldProof(page);
    await page.getByRole('switch', { name: 'Show changes since revision 1' }).check();
    await page.locator('ins', { hasText: 'Lock' }).waitFor();
    await button('Continue to signing').waitFor();

    page = await visits.become('customer');
    await visits.open('/documents/DOC-1002?revision=2&lang=en');
    await page.getByText('一人一号').waitFor();
    await expect.poll(() => page.getByText('Lock the screen').count()).toBe(0);
  });

  test('the CLI runs documents, training and surveys, and saves their files', async () => {
    await seedTrainingYear(its());
    const { stack, folder, aside, scope, visits } = its();
    const cli = terminal({ cwd: folder, now: Date.now });
    const keyOf = async (role, person, more = {}) =>
      (
        await aside.store.keys.create(scope, {
          role,
          person,
          name: person,
          expiresAt: Date.now() + 3_600_000,
          ...more,
        })
      ).secret;
    const as = (key: string) => async (line: string) => {
      const { intake, reporting } = stack.ready;
      const { code, out, err } = await cli(
        '--intake',
        intake,
        '--reporting',
        reporting,
        '--key',
        key,
        ...line.split(' '),
      );
      return code === 0 ? out : `${code} ${err}`;
    };
    const [qa, fang] = [
      as(await keyOf('qa', 'sun-qian')),
      as(await keyOf('customer', 'wang-fang', { customer: 'acme', authorised: { by: 'ma-li', at: 0 } })),
    ];
    const saved = (name: string) => readFile(join(folder, name), 'utf8');
    const numberIn = (text: string) => /\b(DOC|TS|SV)-\d+/.exec(text)?.[0];

    await writeFile(join(folder, 'text.md'), '# Recall');
    const no = numberIn(await qa('document add --title Recall --type procedure --text text.md --staff'));
    expect(await qa(`document edit ${no} --file text.md --retraining no --json`)).toMatch(
      /"name": ?"text.md"/,
    );
    expect(await qa(`document submit ${no} --approver project-manager`)).toContain(`${no}.review.1`);
    expect(await qa(`document recall ${no} --reason early`)).toMatch(/1 +Draft/);
    expect(await qa(`document discard ${no} --reason twice`)).toMatch(/1 +Discarded/);
    expect(await qa('document set DOC-1003 --customer acme --reason everybody')).toMatch(/--customer acme\n/);
    expect(await fang('document confirm DOC-1003 1')).toContain('Revision 1: Read');
    expect(await qa('document review DOC-1003 --reason correct')).toContain('Effective');
    expect(await qa('document withdraw DOC-1003 --reason replaced')).toContain('Withdrawn');
    expect(await qa('document destroy DOC-1003 1 --reason early')).toContain('must be kept until');
    expect(await fang('document list')).toMatch(/DOC-1003 +1 +Withdrawn/);
    expect(await fang('document show DOC-1001')).toContain('Effective');
    await fang('document export DOC-1003 --format html');
    expect(await saved('DOC-1003.html')).toContain('WITHDRAWN');

    expect(await qa('course add recall --title Recall --person wang-fang --pass-mark 70')).toContain(
      'Pass mark 70',
    );
    expect(await qa('course update recall --retraining yes --reason new')).toMatch(/version +2/i);
    expect((await qa('course list')) + (await fang('course show recall'))).toMatch(
      /warehouse.*Pass mark 70/s,
    );
    const plan = async () =>
      numberIn(await qa(`training plan recall --customer acme --at ${new Date().toISOString()}`));
    expect(await qa(`training cancel ${await plan()} --reason ill`)).toContain('Cancelled');
    const session = await plan();
    expect(await qa(`training update ${session} --location Hall --reason larger`)).toContain('Hall');
    expect(await qa(`training results ${session} --score wang-fang=75`)).toContain(`${session}.wang-fang`);
    expect((await qa('training list --course recall')) + (await fang(`training show ${session}`))).toMatch(
      /Held.*75/s,
    );
    expect(await fang(`training confirm ${session}.wang-fang`)).toMatch(/acknowledged/i);
    expect(
      await qa(`training evaluate ${session}.wang-fang --method interview --result effective --note ok`),
    ).toContain('Effective');
    expect(await qa('training matrix --item recall')).toMatch(/wang-fang +recall +Competent/);
    await fang(`training certificate ${session}.wang-fang --out certificate.pdf`);
    expect(await saved('certificate.pdf')).toMatch(/^%PDF/);
    await qa('training export --customer acme --item recall --out training.csv');
    expect(await saved('training.csv')).toMatch(/wang-fang.*Competent.*,75,70,/);

    expect(await qa('survey plan acme-service --every month --annual no --reason agreed')).toContain(
      'Monthly',
    );
    expect(await qa('survey plans')).toContain('acme-service');
    const survey = numberIn(await qa('survey send acme-service --person wang-fang --person ma-li'));
    expect(await fang(`survey answer ${survey} --overall 5 --comment Good`)).toContain('Good');
    await visits.become('customer-owner');
    const page = await visits.open(`/surveys/${survey}?lang=en`);
    await page.getByRole('radio', { name: /^4/ }).check();
    await page.getByRole('button', { name: 'Send answer' }).click();
    await eventually(async () => expect(await qa(`survey show ${survey}`)).toContain('Mean score: 4.50'));
    expect((await qa('survey list')) + (await qa('survey trend acme-service'))).toMatch(/100%.*100%/s);
  });
};
