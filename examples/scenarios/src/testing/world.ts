/** Sites with the demo ERP on one PostgreSQL, as a worker reaches them. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { localDeps } from '@perennial/connectors/testing/deps';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import type { ProbedSite } from '@perennial/connectors/upgrade/health/site';
import { openTarget } from '@perennial/connectors/upgrade/open-target';
import type { UpgradeTarget } from '@perennial/connectors/upgrade/ports';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { ScriptHost, TargetRef } from '@perennial/domain/delivery/upgrade/target/rules';
import { parse } from 'yaml';
import { createSite } from '../create-site.ts';
import type { Site } from '../erp/place.ts';
import { startServer, stopServer } from '../erp/process.ts';
import { planText } from '../plan.ts';
import { sitePorts } from '../ports.ts';

export type DemoSite = { site: Site; target: UpgradeTarget; probed: ProbedSite; plan: UpgradePlan };

/** How a site runs the ERP, and is worked on. */
export type Hosting = {
  plan: Parameters<typeof planText>[0];
  /** Besides the address of its database. */
  secrets?: Record<string, string>;
  target: (of: ScriptHost & { id: string }) => TargetRef;
  /** In service once it resolves. */
  start: (demo: DemoSite) => Promise<unknown>;
  stop: (demo: DemoSite) => Promise<unknown>;
};

const onMachine: Hosting = {
  plan: 'erp-1.3',
  target: ({ id: _, ...host }) => ({ kind: 'script', ...host, facts: './erp facts' }),
  start: ({ site }) => startServer(site),
  stop: ({ site }) => stopServer(site.place),
};

export const startWorld = async ({ plan: name, ...hosting }: Hosting = onMachine) => {
  const [server, text, home] = await Promise.all([
    startPostgres(),
    planText(name),
    mkdtemp(join(tmpdir(), 'perennial-sites-')),
  ]);
  const plan: UpgradePlan = parse(text);
  const opened: DemoSite[] = [];
  const ports = sitePorts();
  let made = 0;
  return {
    /** With 1.0.0 in service. */
    open: async (faults: readonly string[] = []): Promise<DemoSite> => {
      made += 1;
      const [id, folder, port] = [`demo-${made}`, join(home, `demo-${made}`), await ports.claim()];
      const site = await createSite({ folder, server: server.url, name: id, port, version: '1.0.0', faults });
      const resolveSecret = async (name: string) => hosting.secrets?.[name] ?? site.database;
      const host = { resolveSecret, allow: ['127.0.0.1'], folders: [home] };
      const env = { ERP_DATABASE_URL: 'secret:ERP', ERP_PORT: String(port) };
      const target = await openTarget(hosting.target({ id, folder, env }), host);
      const demo: DemoSite = {
        site,
        target,
        plan,
        probed: {
          id,
          url: `http://127.0.0.1:${port}`,
          connection: 'secret:ERP',
          target,
          planHash: planHash(plan),
          env: { PERENNIAL_SITE: id, PERENNIAL_FROM: '1.0.0', PERENNIAL_TO: plan.release.version },
          deps: { ...localDeps, resolveSecret: host.resolveSecret },
        },
      };
      opened.push(demo);
      await hosting.start(demo);
      return demo;
    },
    close: async (): Promise<void> => {
      for (const demo of opened) {
        await hosting.stop(demo);
        await demo.target.close();
      }
      ports.release();
      await server.stop();
      await rm(home, { recursive: true, force: true });
    },
  };
};
