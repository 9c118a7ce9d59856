/** `perennial qualify`: runs the protocol on an installation and writes the report. */

import { existsSync, readFileSync } from 'node:fs';
import { hostname, userInfo } from 'node:os';
import { join, resolve } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { chinaTime } from '@perennial/service-kit/to-response';
import { tenantsIn } from '@perennial/store/platform/local/tenants';
import { storeFormat } from '@perennial/store/set-up/format';
import { inspectMasterKey, inspectStore } from '@perennial/store/set-up/inspect';
import { messageOf } from '../doctor/finding.ts';
import { resolveTarget } from '../target.ts';
import { checkAccess } from './checks/access.ts';
import { checkAudit } from './checks/audit.ts';
import { checkBackup } from './checks/backup.ts';
import { checkCleanUp, closeScratchVendor } from './checks/clean-up.ts';
import { checkCredit } from './checks/credit.ts';
import { checkInstallation } from './checks/installation.ts';
import { checkIsolation } from './checks/isolation.ts';
import { checkSignatures } from './checks/signatures.ts';
import { checkSla } from './checks/sla.ts';
import type { Check, Context } from './context.ts';
import { openContext, type QualifyOptions } from './open-context.ts';
import { type CheckName, type CheckResult, type Qualification, runCheck, worstOf } from './protocol.ts';
import { createScratchVendor, isExpiredScratch, scratchTenant } from './scratch.ts';
import { prepareFolder, writeReport } from './write-report.ts';

/** The installed package has its code one folder below its package.json. */
const installedVersion = (): string => {
  const file = join(rootOf(), 'package.json');
  return JSON.parse(readFileSync(existsSync(file) ? file : join(rootOf(), '../package.json'), 'utf8'))
    .version;
};

const accountName = (): string => {
  try {
    return userInfo().username;
  } catch {
    // A container's user may have no entry in /etc/passwd.
    return `uid ${process.getuid?.()}`;
  }
};

/** Writes nothing to a store of another format or key. Also ends the work that a killed run has left. */
const setUp = async (context: Context, options: QualifyOptions): Promise<void> => {
  const { mongodb } = resolveTarget(options);
  await inspectStore(mongodb);
  await inspectMasterKey(mongodb, context.masterKey);
  for (const tenant of await tenantsIn(mongodb))
    try {
      if (isExpiredScratch(tenant, Date.now()) && (await context.countWorkflows(tenant)) > 0)
        await closeScratchVendor({ ...context, tenant });
    } catch (error) {
      options.log(`Failed to close the earlier scratch vendor ${tenant}: ${messageOf(error)}`);
      break;
    }
  await createScratchVendor(context);
};

export const qualify = async (
  options: QualifyOptions,
  onCheck: (check: CheckResult) => void,
): Promise<Qualification & { files: string[] }> => {
  const startedAt = Date.now();
  await using context = openContext(options, scratchTenant(startedAt));
  const out = resolve(options.cwd, options.out);
  await prepareFolder(out);

  const checks: CheckResult[] = [];
  let scratch: Promise<void> | undefined;
  const run = async <C extends CheckName>(name: C, check: Check<C>): Promise<void> => {
    const result = await runCheck(name, async (observe) => {
      // After Ctrl-C, the scratch vendor is still closed.
      if (name !== 'cleanUp' || !scratch) options.signal.throwIfAborted();
      if (name !== 'installation') scratch ??= setUp(context, options);
      await scratch;
      await check(context, observe);
    });
    checks.push(result);
    onCheck(result);
  };
  await run('installation', checkInstallation);
  await run('access', checkAccess);
  await run('sla', checkSla);
  await run('signatures', checkSignatures);
  await run('isolation', checkIsolation);
  await run('audit', checkAudit);
  await run('credit', checkCredit);
  await run('cleanUp', checkCleanUp);
  await run('backup', checkBackup);

  const qualification: Qualification = {
    no: `Q-${chinaTime(startedAt).slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`,
    result: worstOf(checks),
    version: installedVersion(),
    storeFormat,
    address: context.address,
    host: `${hostname()} (${process.platform} ${process.arch}, Node.js ${process.versions.node})`,
    components: await context.components(),
    tester: { name: options.tester?.trim() || null, account: accountName() },
    vendor: context.tenant,
    startedAt: chinaTime(startedAt),
    endedAt: chinaTime(Date.now()),
    checks: checks.toSorted((a, b) => a.no.localeCompare(b.no, 'en', { numeric: true })),
  };
  return { ...qualification, files: await writeReport(qualification, out, options) };
};
