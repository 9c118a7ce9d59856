/** A site that runs the demo ERP as a project of Docker Compose. */
import { copyFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { dockerEnv } from '@perennial/connectors/testing/docker';
import type { TestSshd } from '@perennial/connectors/testing/sshd';
import type { DemoSite, Hosting } from '../world.ts';

const project = fileURLToPath(new URL('../../../compose.yaml', import.meta.url));

/** As a step of an upgrade does it: with the target's own settings. */
const compose = async ({ target, probed }: DemoSite, does: string): Promise<void> => {
  const script = `docker compose ${does}`;
  const question = { script, planHash: probed.planHash, env: {}, timeoutMs: 60_000 };
  const { exitCode, output } = await target.ask(question, { signal: AbortSignal.timeout(90_000) });
  if (exitCode !== 0) throw new Error(`${script} ended with ${exitCode}: ${output}`);
};

export const inContainers: Hosting = {
  plan: 'erp-1.1-compose',
  target: ({ id, env, ...host }) => ({
    kind: 'compose',
    project: id,
    ...host,
    env: { ...env, ...dockerEnv },
    facts: 'docker compose exec -T erp erp facts',
  }),
  start: async (demo) => {
    await copyFile(project, demo.site.place.at('compose.yaml'));
    await writeFile(demo.site.place.at('.env'), 'ERP_VERSION=1.0.0\n');
    await compose(demo, 'up --detach --wait');
  },
  stop: (demo) => compose(demo, 'down --timeout 1'),
};

/** The same on a machine that is reached over SSH. */
export const overSsh = ({ port, user, privateKey, hostKeys }: TestSshd): Hosting => ({
  ...inContainers,
  secrets: { 'secret:SSH': privateKey },
  target: (of) => {
    const ssh = { host: '127.0.0.1', port, user, key: 'secret:SSH', hostKey: hostKeys.ed25519 } as const;
    // Both kinds share one engine, which knows projects by their names.
    return inContainers.target({ ...of, id: `ssh-${of.id}`, ssh });
  },
});
