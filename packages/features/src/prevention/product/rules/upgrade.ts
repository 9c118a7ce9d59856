/** What upgrade plans take from a product file. */

import { minuteMs } from '@perennial/domain/contracts/calendar/dates';
import type { SiteData } from '@perennial/domain/delivery/site-data/rules';
import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import type { UpgradeParts } from '@perennial/domain/delivery/site-test/checks';
import { isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import { measuredOnly, scriptedRecipe } from '@perennial/domain/delivery/upgrade/manual/scripted';
import type { PlanCheck, PlanStep, Recipe } from '@perennial/domain/delivery/upgrade/plan/rules';
import { sitePart } from '@perennial/domain/delivery/upgrade/plan/schema';
import { isObject } from '@perennial/domain/input/is-object';
import { memberOf } from '@perennial/domain/input/salvage';
import { withDefaults } from '../../monitor/model.ts';
import type { ProductCommands, ProductFile } from '../model.ts';
import { withPlanProbes } from './plan-probe.ts';
import { dataOf, isUpgradedByHand } from './site.ts';

const stepDefaults = {
  'version': { title: { zh: '读取版本', en: 'Read the version' }, timeoutMs: minuteMs },
  'prerequisites': { title: { zh: '备份前提条件', en: 'Backup prerequisites' }, timeoutMs: 5 * minuteMs },
  'backup': { title: { zh: '备份', en: 'Backup' }, timeoutMs: 30 * minuteMs },
  'restore-check': { title: { zh: '验证备份可恢复', en: 'Test restore' }, timeoutMs: 30 * minuteMs },
  'drain': { title: { zh: '维护页面', en: 'Maintenance page' }, timeoutMs: 5 * minuteMs },
  'stop': { title: { zh: '启停应用', en: 'Stop or start the application' }, timeoutMs: 5 * minuteMs },
  'snapshot': { title: { zh: '快照', en: 'Snapshot' }, timeoutMs: 30 * minuteMs },
  'install': { title: { zh: '安装', en: 'Installation' }, timeoutMs: 10 * minuteMs },
  'migrate': { title: { zh: '数据库迁移', en: 'Schema migration' }, timeoutMs: 30 * minuteMs },
};

const stepOf = (id: keyof typeof stepDefaults, command: ProductCommands['install']): PlanStep => ({
  id,
  ...stepDefaults[id],
  ...command,
});

/** The shell expands both values before it assigns either. */
const swapVersions = 'export PERENNIAL_TO="$PERENNIAL_FROM" PERENNIAL_FROM="$PERENNIAL_TO"';

export const recipeOf = (commands: ProductCommands): Partial<Recipe<PlanStep>> => {
  const { version, backup, restoreCheck, drain, stop, start, snapshot, install, migrate } = commands;
  const timeouts = [stop, start].map(({ timeoutMs }) => timeoutMs ?? stepDefaults.stop.timeoutMs);
  return {
    version: stepOf('version', { run: version, ...(isInstruction(version) && { timeoutMs: 5 * minuteMs }) }),
    ...(backup && { backup: stepOf('backup', backup) }),
    ...(restoreCheck && { restoreCheck: stepOf('restore-check', restoreCheck) }),
    ...(drain && { drain: stepOf('drain', drain) }),
    stop: stepOf('stop', { run: stop.run, undo: start.run, timeoutMs: Math.max(...timeouts) }),
    ...(snapshot && { snapshot: stepOf('snapshot', snapshot) }),
    apply: [
      stepOf(
        'install',
        isInstruction(install.run) ? install : { undo: `${swapVersions}\n${install.run}`, ...install },
      ),
    ],
    migrate: migrate ? [stepOf('migrate', migrate)] : [],
  };
};

/** Default: the HTTP monitors of the site's own pages that count towards its availability. */
export const checksOf = ({ checks, monitors = [] }: ProductFile): PlanCheck[] => {
  if (checks) return checks;
  const pages = monitors
    .map(withDefaults)
    .filter(
      ({ probe, enabled, availability }) =>
        enabled && availability && probe.how === 'http' && probe.url.startsWith('site:/'),
    )
    .map(({ id, name, probe }) => ({
      id: id.replaceAll(/[^a-z0-9]/g, '-'),
      title: { zh: name, en: name },
      probe,
    }));
  // `readProduct` refuses a file with commands for which this is empty.
  return sitePart.shape.checks.safeParse(withPlanProbes(pages)).data ?? [];
};

/** The built-in steps that `own` does not replace. The built-in test restore reads only the built-in backup. */
export const builtInRecipe = (
  data: SiteData | undefined,
  own: { backup?: unknown; snapshot?: unknown },
): Partial<Recipe<PlanStep>> => {
  if (!(data?.engine || data?.folders?.length) || (own.backup && own.snapshot)) return {};
  // Where a person makes the backup, the built-in scripts may have no shell to run in.
  if (isObject(memberOf(own.backup, 'run'))) return {};
  const { backup, restoreCheck, snapshot } = builtInSteps(data);
  const prerequisites = stepOf('prerequisites', { run: builtInPrerequisites(data) });
  return { prerequisites, ...(!own.backup && { backup, restoreCheck }), snapshot };
};

/** With its built-in steps and its instructions. */
export const wholeRecipeOf = (file: ProductFile): Partial<Recipe<PlanStep>> =>
  file.commands ? { ...builtInRecipe(dataOf(file), file.commands), ...recipeOf(file.commands) } : {};

export const upgradePartsOf = (file: ProductFile): UpgradeParts => {
  const { commands, regression = [], invariants = [] } = file;
  const data = dataOf(file);
  return {
    recipe: isUpgradedByHand(file) ? {} : scriptedRecipe(wholeRecipeOf(file)),
    exclude: file.exclude,
    writers: { builtIn: !commands?.snapshot, ...file.writers },
    checks: measuredOnly(commands ? checksOf(file) : (file.checks ?? [])),
    regression: measuredOnly(regression),
    invariants: measuredOnly(invariants),
    ...(data && { data }),
  };
};
