/** Runs the commands of the first guides, and the first example of docs/service-desk/tickets.md, as they are printed. */

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { totpCode } from '@perennial/devstack/demo/login';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { expect, onTestFinished, test, vi } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { openDesk } from '../browser/open.ts';
import { shellBlocks } from '../guides/commands.ts';

const password = 'correct horse battery';
/** Stands in for the reader, who copies the key that `init` printed. */
const keyInOutput = "$(grep -om1 'pk_[A-Za-z0-9_-]*' output.log)";

const invitationIn = (text: string): string =>
  /http:\S+\/accept\S+/.exec(text)?.[0] ?? expect.fail(`no invitation in ${text}`);

test('the manual takes a new vendor from an empty machine to a closed ticket, and through two restores to a bundle that verifies', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-vendor-'));
  const smtp = await smtpFarSide();
  const preamble = `set -eo pipefail
    export PERENNIAL_DATA="$PWD/data" XDG_CONFIG_HOME="$PWD/config" LANG=C.UTF-8 PORT=${await randomBase()}
    node=$1 cli=$2
    # Only a new data folder is given the mail server, so every later start and \`doctor\` rely on the kept setting.
    perennial() {
      if [[ $1 = up && ! -e data/settings.json ]]; then local -x SMTP_URL=smtp://127.0.0.1:${smtp.port}; else local SMTP_URL=; unset SMTP_URL; fi
      "$node" "$cli" "$@" | tee -a output.log; }`;
  const shell = async (script: string, input?: string): Promise<string> => {
    const cli = join(rootOf(), 'packages/cli/src/main.ts');
    const running = promisify(execFile)(
      'bash',
      ['-c', `${preamble}\n${script}`, 'bash', process.execPath, cli],
      {
        cwd: dir,
      },
    );
    running.child.stdin?.end(input);
    const { stdout } = await running.catch((error) => {
      throw new Error(`${error.stdout}${error.stderr}`, { cause: error });
    });
    return stdout;
  };
  onTestFinished(async () => {
    await shell('perennial down');
    await smtp.close();
    rmSync(dir, { recursive: true, force: true });
  });

  const blocks = shellBlocks('start/getting-started.md');
  expect(blocks).toHaveLength(2);
  const [firstTicket = '', colleagues = ''] = blocks;
  const printed = await shell(firstTicket.replace('pk_...', () => keyInOutput));
  const invitation = invitationIn(printed);
  await vi.waitFor(
    async () =>
      expect(await smtp.taken()).toContainEqual(
        expect.objectContaining({ recipients: ['wang.fang@kangda.example'], subject: '[T-1001] 无法出库' }),
      ),
    { timeout: 30_000, interval: 200 },
  );

  const { page, faults, close } = await openDesk('zh-CN');
  onTestFinished(close);
  const secret = await acceptInvitation(page, invitation, password);
  await page.getByText('无法出库').waitFor();
  await expect.poll(() => page.getByRole('banner').textContent()).toMatch(/华信医疗软件.*张敏/s);
  expect(faults).toEqual([]);

  // The enrolment used the current code, and a code works only once.
  const input = `${password}\n${totpCode(secret, Date.now() + 30_000)}\n`;
  expect(await shell(colleagues, input)).toMatch(/Signed in as zhang\.min@huaxin\.example.*updated 1.*pk_/s);

  await page.screenshot({ path: join(dir, 'logo.png'), clip: { x: 0, y: 0, width: 64, height: 64 } });
  const [settings = ''] = shellBlocks('start/vendor-settings.md');
  expect(await shell(`${settings} perennial vendor show`)).toContain('400-820-1234');

  const ticketAfter = async (script: string) =>
    JSON.parse(
      await shell(`export PERENNIAL_KEY=${keyInOutput}
        { ${script} } >/dev/null
        perennial ticket show T-1001 --json`),
    );
  const [toClosure = ''] = shellBlocks('service-desk/tickets.md');
  const closed = await ticketAfter(toClosure);
  expect(closed).toMatchObject({ state: 'closed', assignee: 'li-wei' });

  // Sun Li is the security administrator.
  await shell(`perennial user add sun-li --name 孙丽 --email sun.li@huaxin.example
    perennial user invite sun-li --reason "looks after security"
    perennial user grant sun-li --role security-administrator --expires +90d --reason "looks after security"`);
  const mailTo = (address: string, words: string) =>
    vi.waitUntil(
      async () =>
        (await smtp.taken()).find((mail) => mail.recipients.includes(address) && mail.text.includes(words)),
      { timeout: 60_000, interval: 200 },
    );
  const officer = await openDesk('zh-CN');
  onTestFinished(officer.close);
  const officerLink = invitationIn((await mailTo('sun.li@huaxin.example', '/accept#')).text);
  const officerSecret = await acceptInvitation(officer.page, officerLink, password);

  const [backUp, restore, startAgain, acknowledge, _resume, check, newMachine = ''] = shellBlocks(
    'start/back-up-and-restore.md',
  ).map((block) => block.replaceAll('/mnt/backups/', 'backups/').replace('20270104T020000Z', '*'));
  await shell(`mkdir backups\n${backUp}`);
  expect(await ticketAfter(`${restore}${startAgain}`)).toEqual(closed);
  expect(await shell('cat output.log')).toContain('the data folder keeps: MAIL_FROM, SMTP_URL');

  // The old machine goes on after its last backup, and is then lost.
  const withKey = `export PERENNIAL_KEY=${keyInOutput}`;
  await shell(`rm backups/*; ${backUp}`);
  const anchor = () => shell('find data/anchors -maxdepth 1 -type f -exec cat {} +');
  const anchored = await anchor();
  await shell(`${withKey}; perennial customer add --id lost --name 恒瑞 --site lost-wuxi`);
  await vi.waitUntil(async () => (await anchor()) !== anchored, { timeout: 60_000, interval: 200 });
  await shell('perennial down; cp -r data/anchors backups/; mv data/master-key .; rm -r data config');
  const restored = await shell(
    newMachine.replace('...', '"$(cat master-key)"').replace('/srv/perennial', '"$PWD/data"'),
  );
  expect(restored).toContain('perennial audit restored');
  expect(restored).toMatch(/this one lacks.*\n {2}MAIL_FROM\n {2}SMTP_URL\n/);
  expect(restored).not.toContain('perennial init');
  await mailTo('sun.li@huaxin.example', 'perennial audit restored');
  await expect(shell('perennial doctor')).rejects.toThrow(/audit restored/);

  const signIn = (totpSecret: string) => `${password}\n${totpCode(totpSecret, Date.now() + 30_000)}\n`;
  const asAdministrator = 'export XDG_CONFIG_HOME="$PWD/config-admin"';
  await shell(`${asAdministrator}; perennial login --email zhang.min@huaxin.example`, signIn(secret));
  const [{ id: year }] = await vi.waitUntil(
    async () => {
      const { items } = JSON.parse(await shell(`${asAdministrator}; perennial year list --json`));
      return items.length > 0 && items;
    },
    { timeout: 90_000, interval: 1_000 },
  );
  const exportYear = `${asAdministrator}; perennial year export ${year} --out year.tar.gz`;
  await expect(shell(exportYear)).rejects.toThrow(/audit restored/);

  await shell(`${acknowledge}`, signIn(officerSecret));
  expect(await shell(`${check}`)).toMatch(/settings .*SMTP_URL.*the last backup was taken/s);
  await shell(`${exportYear}; mkdir year; tar -xzf year.tar.gz -C year; python3 year/verify.py`);

  const [mailbox] = shellBlocks('start/connect-a-mailbox.md');
  const ownServer = mailbox.replace(/smtps:[^']*/, `smtp://127.0.0.1:${smtp.port}`);
  // Without the preamble's function, which hides `SMTP_URL`.
  expect(await shell(`perennial() { "$node" "$cli" "$@"; }\n${ownServer}`)).toMatch(
    /^ok +smtp .* accepts the connection/m,
  );
  expect(await shell('cat data/settings.json')).toContain('MAIL_FROM');
}, 1_800_000);
