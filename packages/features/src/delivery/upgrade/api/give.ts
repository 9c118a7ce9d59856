import type {
  UpgradeCommand,
  UpgradeCommandBodies,
  UpgradeCommandName,
  UpgradeEnvelope,
} from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { isUpgradeOver, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { sendUnlessHeld } from '@perennial/feature-kit/http/restore-hold';
import type { IntakeDeps } from '../../../api-deps.ts';
import { onceStarted } from '../../../platform/flow/once-started.ts';
import { saysOver } from '../../migration/api/index.ts';
import { findUpgrade, upgradeDeps } from './find.ts';

/** Pairs a command's name with its own body; TypeScript cannot follow the pair through a union by itself. */
export const envelopeOf = <N extends UpgradeCommandName>(
  name: N,
  head: Omit<UpgradeEnvelope, 'name' | 'body'>,
  body: UpgradeCommandBodies[N],
): UpgradeCommand => ({ ...head, name, body }) as UpgradeCommand;

/** Gives an upgrade its command, and answers it as the store has it then. */
export const giveUpgrade = async (
  deps: IntakeDeps,
  scope: Scope,
  record: UpgradeRecord,
  command: UpgradeCommand,
): Promise<UpgradeRecord> => {
  const { workflow, no } = record;
  const read = () => findUpgrade(deps.store, scope, no);
  const isOpen = async (): Promise<boolean> => !isUpgradeOver(await read());
  await sendUnlessHeld(deps.store.upgrades, scope, { kind: 'upgrade', no }, command, () =>
    onceStarted(deps, { workflowId: workflow.id, what: 'upgrade', isGone: saysOver, isOpen }, () =>
      upgradeDeps(deps).command(workflow.id, { ...command, target: identityOf(record) }),
    ),
  );
  return read();
};
