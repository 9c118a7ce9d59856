/** Runs the commands of the first guides, and the first example of docs/service-desk/tickets.md, as they are printed. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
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

const password = 'correct horse battery';
/** Stands in for the reader, who copies the key that `init` printed. */
const keyInOutput = "$(grep -om1 'pk_[A-Za-z0-9_-]*' output.log)";

const shellBlocks = (page: string): string[] =>
  [...readFileSync(join(rootOf(), 'docs', page), 'utf8').matchAll(/^ *```sh\n(.*?)^ *```$/gms)].map(
    ([, block = '']) => block,
  );

test('the manual takes a new vendor from an empty machine to a closed ticket and a restored backup', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-vendor-'));
  const smtp = await smtpFarSide();
  const preamble = `set -eo pipefail
    export PERENNIAL_DATA="$PWD/data" XDG_CONFIG_HOME="$PWD/config" LANG=C.UTF-8 PORT=${await randomBase()}
    node=$1 cli=$2
    perennial() { SMTP_URL=smtp://127.0.0.1:${smtp.port} "$node" "$cli" "$@" | tee -a output.log; }`;
  const shell = async (script: string, input = ''): Promise<string> => {
    const cli = join(rootOf(), 'packages/cli/src/main.ts');
    const running = promisify(execFile)(
      'bash',
      ['-c', `${preamble}\n${script}`, 'bash', process.execPath, cli],
      {
        cwd: dir,
      },
    );
    running.child.stdin?.end(input);
    return (await running).stdout;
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
  const invitation = /http:\S+\/accept\S+/.exec(printed)?.[0] ?? expect.fail(`no invitation in ${printed}`);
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

  const [addUser = ''] = shellBlocks('start/users-and-roles.md');
  // The administrator is still signed in.
  expect(await shell(addUser.replace(/^perennial login .*/, ''))).toMatch(/zhou-na.*agent/);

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

  const [backUp = '', restore = '', startAgain = ''] = shellBlocks('start/back-up-and-restore.md').map(
    (block) => block.replace('/mnt/backups/', 'backups/').replace('20270104T020000Z', '*'),
  );
  await shell(`mkdir backups\n${backUp}`);
  expect(await ticketAfter(restore + startAgain)).toEqual(closed);
}, 300_000);
