/** What the workflows of a run say they did, held against store and ledger. */
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { masterKeyOf } from '@perennial/devstack/master-key';
import { readReady } from '@perennial/devstack/ready';
import type { MigrationRecord, RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { migrationWorkflowId } from '@perennial/temporal/ids';
import { openAside } from '@perennial/testkit/stack/aside';
import { copiedRows } from './measure.ts';

const scope: Scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'faults' };

/** `dir`: of the stack. Answers what differs, in words. */
export const compareHistory = async (dir: string, no: string, target: string): Promise<string[]> => {
  const ready = readReady(dir);
  if (ready === undefined) throw new Error('the stack is down');
  const { store, temporal, close } = await openAside({
    ready,
    masterKey: Buffer.from(masterKeyOf(dir), 'base64'),
  });
  const of = (id: string) => temporal.client.workflow.getHandle(id);
  const differing: string[] = [];
  const compare = (what: string, told: unknown, held: unknown): void => {
    const [a, b] = [JSON.stringify(told), JSON.stringify(held)];
    if (a !== b) differing.push(`${what}: its workflow says ${a}, and there is ${b}`);
  };
  try {
    const told = await of(migrationWorkflowId(scope.tenant, no)).query<MigrationRecord>('record');
    const held = await store.migrations.get(scope, no);
    compare(no, [told.outcome, told.seq, told.tables], [held?.outcome, held?.seq, held?.tables]);
    const rows = await copiedRows(target, runName({ tenant: scope.tenant, no }));
    for (const table of told.tables) {
      const { name, batch } = table;
      // A table of a batch has no workflow of its own.
      const { read, written, quarantined, merged }: RowCounts =
        batch === undefined ? await of(`copy-table/${scope.tenant}/${no}/load/${name}`).result() : table;
      compare(name, [read, written, quarantined, merged], rows.get(name));
    }
    return differing;
  } finally {
    await close();
  }
};
