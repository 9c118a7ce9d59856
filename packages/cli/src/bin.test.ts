import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type ApiDouble, apiDouble } from './testing/api-double.ts';
import { aTicket } from './testing/ticket.ts';

const bin = fileURLToPath(new URL('../bin/perennial.mjs', import.meta.url));
let api: ApiDouble;

beforeAll(async () => {
  api = await apiDouble();
});
afterAll(() => api.close());

const outcome = async (argv: string[], env: Record<string, string> = {}) => {
  try {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [bin, ...argv], {
      cwd: tmpdir(),
      env,
    });
    return { code: 0, stdout, stderr };
  } catch (error) {
    if (!(error instanceof Error) || !('code' in error) || !('stderr' in error)) throw error;
    return { code: error.code, stdout: '', stderr: String(error.stderr) };
  }
};

test('the program runs from any folder with its settings from the environment', async () => {
  api.reply({ body: aTicket() });
  const env = { PERENNIAL_INTAKE: api.url, PERENNIAL_KEY: 'pk_env', LANG: 'zh_CN.UTF-8' };
  const { code, stdout } = await outcome(['ticket', 'show', 'T-1001'], env);
  expect(code).toBe(0);
  expect(stdout).toContain('客户');
  expect(api.seen[0]?.headers.authorization).toBe('Bearer pk_env');
});

test('--version prints the version only as the sole argument', async () => {
  const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'));
  expect(await outcome(['--version'])).toEqual({
    code: 0,
    stdout: `${version}\n`,
    stderr: '',
  });
  const other = await apiDouble();
  onTestFinished(() => other.close());
  other.reply({ body: {} });
  const env = { PERENNIAL_INTAKE: other.url, PERENNIAL_KEY: 'pk_env' };
  await outcome(['contract', 'show', 'acme', '--version', '3', '--json'], env);
  expect(JSON.stringify(other.seen[0])).toMatch(/contracts\/acme.*version\D+3/);
});

test('the exit code of a refusal is the exit code of the process', async () => {
  const { code, stderr } = await outcome(['ticket', 'show', 'T-1001']);
  expect(code).toBe(2);
  expect(stderr).toContain('URL of intake');
});

test('an older Node is refused by name', async () => {
  const older = "data:text/javascript,Object.defineProperty(process.versions,'node',{value:'24.1.0'})";
  expect(await outcome(['ticket', '--help'], { NODE_OPTIONS: `--import=${older}` })).toMatchObject({
    code: 1,
    stderr: 'Node 24.1.0 is too old.\nremedy: install Node 26 or newer\n',
  });
});
