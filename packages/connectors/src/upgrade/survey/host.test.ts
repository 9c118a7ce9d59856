import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inEachDatabase } from '@perennial/domain/delivery/site-data/each-database';
import { expect, onTestFinished, test } from 'vitest';
import { journalTarget } from '../journal/open.ts';
import { localShell } from '../shell/local.ts';
import { withShellOf } from '../strict.ts';
import { surveyAtAgent } from './at-agent.ts';

const { signal } = new AbortController();

const aSite = (env = {}) => {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'survey-')));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const script = `mkdir -p bin old/2025 site/{upload/a,etc,node_modules,perennial-backups}; touch old/x.conf
    echo "echo '0 2 * * * cd /srv && PW=secret ./close.sh --password secret'" >bin/crontab; chmod +x bin/crontab
    cd site; touch app.conf 'etc/打印 设置.ini' licence.key {upload,node_modules,perennial-backups}/no.conf
    ln -s ../../old/2025 upload/2025; ln -s a upload/inside; ln -s gone upload/dangling`;
  execFileSync('bash', ['-ec', script], { cwd: home });
  const options = {
    folder: join(home, 'site'),
    env: { PATH: `${home}/bin:/usr/bin:/bin`, ...env },
    secrets: [],
  };
  return { home, target: journalTarget(localShell(), options) };
};

test('finds links, configuration and cron jobs, without their arguments', async () => {
  const { home, target } = aSite();
  const request = { part: 'host', folders: ['upload'] };
  expect(await surveyAtAgent(target, { cover: { files: ['*.key'] } }, {}, request, signal)).toMatchObject({
    items: [
      { kind: 'links', name: 'upload/2025', detail: `${home}/old/2025` },
      ...['app.conf', 'etc/打印 设置.ini', 'licence.key'].map((name) => ({ kind: 'files', name })),
      { kind: 'jobs', name: 'cron:./close.sh', detail: '0 2 * * *' },
    ],
    unknown: [],
  });
  expect(readdirSync(join(home, 'site'))).not.toContain('.perennial');
});

test('an agent looks outside its folder only for a signed plan', async () => {
  const { home, target } = aSite();
  const files = [`${home}/old/*.conf`, '../old/*'];
  const found = async (plan) =>
    JSON.stringify(await surveyAtAgent(target, {}, plan, { part: 'host', files }, signal));
  expect(await found({})).toMatch(/^(?!.*x\.conf).*signed plan/);
  expect(await found({ data: { cover: { files } } })).toContain('x.conf');
});

test.each([
  ['', 0, ['erp erp?a=b']],
  ['erp\n账 2', 0, ['erp erp?a=b', '账 2 %e8%b4%a6%20%32?a=b']],
  ['erp\nbad\nlast', 1, ['erp erp?a=b']],
])(
  'a script gets the connection in parts, for each database of %j',
  async (PERENNIAL_DATABASES, code, lines) => {
    const { target } = aSite({ DATABASE_URL: 'mysql://app:p%40ss@db/erp?a=b' });
    const script =
      inEachDatabase(`[ "$PERENNIAL_DB_USER $PERENNIAL_DB_PASSWORD $PERENNIAL_DB_HOST $PERENNIAL_DB_PORT" = 'app p@ss db 3306' ]
    [ "$PERENNIAL_DB_NAME" != bad ]
    echo "> $PERENNIAL_DB_NAME $(basename "$DATABASE_URL")"`);
    const question = { script, env: { PERENNIAL_DATABASES, PERENNIAL_DB_HOST: 'other' }, timeoutMs: 20_000 };
    const { exitCode, output } = await withShellOf({ version: 2 }, target).ask(question, { signal });
    expect([exitCode, output.match(/(?<=^> ).*/gm)]).toEqual([code, lines]);
  },
);
