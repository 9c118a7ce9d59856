/** An empty installation, and an ERP whose releases are SQL files. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { siteAgentPath } from '@perennial/testkit/programs';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, onTestFinished } from 'vitest';
import { inspectScreen } from '../browser/inspect.ts';
import { addDesk, openBrowser } from '../browser/open.ts';
import { visitsTo } from '../browser/visits.ts';
import { startErp } from '../small-team/erp.ts';
import { button, openForm } from '../small-team/steps.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { inboxOf, linkIn } from '../vendor/inbox.ts';
import { callerOf, enrolInvited, password } from '../vendor/team.ts';
import { atTerminal } from './terminal.ts';

export const signers = [
  { role: 'lead', name: '高峰', email: 'gao.feng@yuanhang.example' },
  { role: 'qa', name: '孙倩', email: 'sun.qian@yuanhang.example' },
  { role: 'customer-owner', name: '马丽', email: 'ma.li@kangda.example' },
];

export const commands = {
  version: 'cat VERSION',
  stop: 'rm -f running',
  start: 'touch running',
  install: 'echo "$PERENNIAL_TO" > VERSION',
  migrate: 'psql -v ON_ERROR_STOP=1 "$DATABASE_URL" -f "$PERENNIAL_ARTEFACTS/$PERENNIAL_TO.sql"',
};

export const eventually = (read) => expect.poll(read, { timeout: 300_000, interval: 1_000 });

export const openWorld = async () => {
  const erp = await startErp();
  onTestFinished(erp.stop);
  await writeFile(join(erp.home, '8.2.sql'), 'UPDATE stock SET quantity = quantity + 1');
  await writeFile(join(erp.home, '8.3.sql'), 'UPDATE stock SET quantity = quantity + 100');
  // Fails only in the database `production`.
  await writeFile(
    join(erp.home, '8.4.sql'),
    "UPDATE stock SET quantity = quantity / (current_database() <> 'production')::int",
  );
  const stack = await startStack({ services: true, disposable: true });
  onTestFinished(() => stopChecked(stack), checkedStopMs);
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const [people, faults, steps] = [{}, [], []];
  const viewport = { width: 1440, height: 900 };
  const visits = visitsTo({ ...stack.ready, people }, () =>
    addDesk(browser, { locale: 'zh-CN', viewport }, faults),
  );
  const call = callerOf(stack, visits);
  const inboxes = Object.fromEntries(signers.map(({ role, email }) => [role, inboxOf(stack, email)]));

  const cli = (line, ...rest) => {
    steps.push(line);
    return atTerminal({ cwd: erp.home, data: stack.dir }, line, ...rest);
  };
  const accept = async (role, email, invitation) => {
    people[role] = await enrolInvited(stack, email, invitation, { acknowledged: true });
  };

  return {
    erp,
    visits,
    faults,
    call,
    cli,
    inboxes,
    /** The commands and forms so far, without accepted invitations and signatures. */
    steps,
    init: async () => {
      const email = 'zhou.min@yuanhang.example';
      const output = await cli(
        `init --small-team --vendor yuanhang --name 远航软件 --admin-name 周敏 --admin-email ${email}`,
      );
      await accept('administrator', email, /invitation: (\S+)/.exec(output)[1]);
    },
    acceptInvitations: async () => {
      for (const { role, email } of signers)
        await accept(role, email, linkIn(await inboxes[role].next('/accept#'), '/accept#'));
    },
    /** A test cannot wait for ten working days. */
    shortenNotice: async () => {
      await visits.become('administrator');
      const [{ id }] = (await call('GET', '/v1/contracts')).items;
      const { file } = await call('GET', `/v1/contracts/${id}/source`);
      await call('POST', '/v1/contracts?reason=shorter+notice', { ...file, changeNotice: { feature: '1s' } });
    },
    startAgent: (file) => {
      steps.push(`perennial-site-agent ${file}`);
      const agent = spawn(process.execPath, [siteAgentPath, join(erp.home, file)], { stdio: 'ignore' });
      onTestFinished(async () => agent.kill() && once(agent, 'exit'));
    },
    awaitApproval: (no) =>
      eventually(() => call('GET', `/v1/approvals/${no}.plan.1`)).toMatchObject({ state: 'pending' }),
    /** QA and the owner each follow the link in their mail. Afterwards it is the administrator's turn. */
    sign: async (no, roles = ['qa', 'customer-owner']) => {
      for (const role of roles) {
        const path = `/approvals/${no}.plan`;
        const page = await visits.become(role);
        await page.goto(linkIn(await inboxes[role].next(path), path));
        const sheet = await openForm(page, '下一步：确认签署内容');
        await sheet.getByRole('textbox', { name: '密码' }).fill(password);
        await sheet.getByRole('textbox', { name: '动态验证码' }).fill(await visits.nextCodeOf(role));
        await button(sheet, '签署').click();
        await page.getByText(/^您已签署/).waitFor();
      }
      await visits.become('administrator');
    },
    /** `quantity` shows that each migration ran once, in production and in staging. */
    expectInstalled: async (no, version, quantity) => {
      await eventually(() => call('GET', `/v1/upgrades/${no}`)).toMatchObject({ state: 'closed' });
      for (const site of ['production', 'staging']) {
        expect(await erp.versionOf(site), site).toBe(version);
        expect(await erp.query(site, "SELECT quantity FROM stock WHERE lot = 'L1'"), site).toBe(
          `${quantity}`,
        );
      }
    },
    inspect: (name) => inspectScreen(name, visits.desk().page),
  };
};
