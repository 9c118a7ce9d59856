import type { Command } from 'commander';
import type { Io } from '../../io.ts';
import { addApproveRun } from '../approval/approve-run.ts';
import { addExample } from '../file/example.ts';
import { addUpgradeList } from './list.ts';
import { addUpgradePlan } from './plan.ts';
import { upgradePlans } from './plans.ts';
import { addUpgradeReplan } from './replan.ts';
import { addUpgradeReport } from './report.ts';
import { addUpgradeShow } from './show.ts';
import { addUpgradeStart } from './start.ts';
import { addUpgradeSteps } from './step.ts';
import { addUpgradeWatch } from './watch.ts';

export const addUpgrade = (program: Command, io: Io): void => {
  const upgrade = program.command('upgrade').description('version upgrades across sites, and the way back');
  addExample(upgrade, io, { name: 'upgrade.yaml', help: 'a commented plan in YAML to start from' });
  upgradePlans.addValidate(
    upgrade,
    io,
    'check a plan against the registers: all findings with line and remedy; stores nothing',
  );
  for (const add of [
    addUpgradePlan,
    addUpgradeStart,
    addUpgradeList,
    addUpgradeShow,
    addUpgradeWatch,
    addApproveRun('upgrade'),
    addUpgradeSteps,
    addUpgradeReplan,
    addUpgradeReport,
  ])
    add(upgrade, io);
};
