import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, onTestFinished, test } from 'vitest';
import { bundleSiteAgent, siteAgentFile } from './site-agent.ts';

test('the site agent is one file that contains its shell script and runs in an empty folder', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'site-agent-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const code = await bundleSiteAgent(rootOf());
  writeFileSync(join(folder, siteAgentFile), code);
  writeFileSync(join(folder, 'agent.json'), '{"url":"https://desk.example"}');

  const run = spawnSync(process.execPath, [siteAgentFile, 'agent.json'], { cwd: folder, encoding: 'utf8' });
  expect(run.stderr).toContain('/vendorKey: ');
  // The systemd unit does not restart the agent after this code.
  expect(run.status).toBe(2);
  const steps = readFileSync(join(rootOf(), 'packages/connectors/src/upgrade/journal/steps.sh'), 'utf8');
  expect(code.includes(JSON.stringify(steps.split('\n').at(-2)).slice(1, -1))).toBe(true);
  expect(code.includes('// ## zod ')).toBe(true);
});
