/** Validates a parsed product file, without a database or a site. */

import { isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import { crossFieldErrors } from '@perennial/domain/delivery/upgrade/plan/cross-field';
import type { FieldFault } from '@perennial/domain/errors';
import { faultsOf } from '@perennial/domain/input/faults';
import { duplicateFaults } from '@perennial/domain/input/pairs';
import { type Message, msg } from '@perennial/messages/message';
import { readMapping } from '../../bi/rules/mapping.ts';
import { ancestorsOf } from '../../monitor/rules/dependencies.ts';
import { type ProductFile, productFile } from '../model.ts';
import { mappingFileOf } from './defaults.ts';
import { dataOf } from './site.ts';
import { checksOf } from './upgrade.ts';

const missing = (path: string, message: Message): FieldFault => ({ path, code: 'missing', ...message });

const monitorFaults = ({ monitors = [] }: ProductFile): FieldFault[] => {
  const ids = monitors.map(({ id }) => id);
  const nodes = monitors.map((settings) => ({ id: settings.id, settings }));
  const dependencies = nodes.flatMap((node, i) => {
    const { id, settings } = node;
    const path = `/monitors/${i}/dependsOn`;
    const unknown = settings.dependsOn.find((parent) => !ids.includes(parent));
    if (unknown)
      return { path, code: 'unknown', ...msg('monitor.unknownDependency', { id, missing: unknown }) };
    return ancestorsOf(nodes, node).includes(node)
      ? { path, code: 'cycle', ...msg('monitor.cycle', { id }) }
      : [];
  });
  return [
    ...duplicateFaults(
      ids,
      (i) => `/monitors/${i}/id`,
      (name) => msg('input.duplicate', { name }),
    ),
    ...dependencies,
  ];
};

const metricFaults = (file: ProductFile): FieldFault[] => {
  if (!file.metrics) return [];
  if (!file.engine) return [missing('/metrics', msg('product.engineRequired'))];
  const read = readMapping(mappingFileOf(file));
  return 'faults' in read ? read.faults : [];
};

const upgradeFaults = (file: ProductFile): FieldFault[] => {
  const { commands, regression, invariants } = file;
  const checks = checksOf(file);
  const faults = crossFieldErrors({ checks, regression, invariants });
  if (!commands) return faults;
  const { backup, restoreCheck, snapshot, install, migrate } = commands;
  const hasSnapshot = snapshot ?? (!isInstruction(backup?.run) && dataOf(file));
  if (checks.length === 0) faults.push(missing('/checks', msg('product.checksRequired')));
  if (!backup !== !restoreCheck)
    faults.push(missing(backup ? '/commands/backup' : '/commands/restoreCheck', msg('product.backupPair')));
  else if (!backup && !dataOf(file)) faults.push(missing('/commands', msg('product.dataRequired')));
  else if (migrate && !migrate.undo && !hasSnapshot)
    faults.push(missing('/commands/migrate', msg('product.rollbackRequired')));
  if (isInstruction(install.run) && !install.undo && !snapshot)
    faults.push(missing('/commands/install', msg('manual.undoRequired')));
  return faults;
};

export const readProduct = (value: unknown): { file: ProductFile } | { faults: FieldFault[] } => {
  const parsed = productFile.safeParse(value, { reportInput: true });
  if (!parsed.success) return { faults: faultsOf(parsed.error) };
  const file = parsed.data;
  const faults = [...upgradeFaults(file), ...monitorFaults(file), ...metricFaults(file)];
  if (file.collectors?.version === true && typeof file.commands?.version !== 'string')
    faults.push(missing('/collectors/version', msg('product.versionRequired')));
  return faults.length > 0 ? { faults } : { file };
};
