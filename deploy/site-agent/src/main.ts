#!/usr/bin/env node
/**
 * The agent of a site behind a firewall: `perennial-site-agent agent.json`. It calls the vendor by HTTPS and is called by nobody.
 * The file is what `perennial agent add` printed; it holds the agent's key.
 */
import { readConfig } from './config.ts';
import { searchPath } from './env.ts';
import { startAgent } from './start.ts';
import { systemWarnings } from './system.ts';

for (const warning of systemWarnings(process.platform, process.versions.node))
  process.stderr.write(`${warning}\n`);

const [file] = process.argv.slice(2);
if (file === undefined) {
  process.stderr.write(
    'usage: perennial-site-agent FILE (the configuration that `perennial agent add` prints)\n',
  );
  process.exit(2);
}
const config = await readConfig(file).catch((e: unknown) => {
  process.stderr.write(`${file}: ${e instanceof Error ? e.message : String(e)}\n`);
  process.exit(2);
});
const log = (line: string): void => void process.stderr.write(`${new Date().toISOString()} ${line}\n`);
const agent = startAgent(config, log, searchPath);
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => void agent.stop());
