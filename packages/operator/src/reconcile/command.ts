import { type Finding, type Reconciled, reconcile } from '@perennial/features/customers/recovery/reconcile';
import { openStore } from '@perennial/features/open-store';
import { sharedAnchors } from '@perennial/store/platform/audit/shared-anchors';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import { Client, Connection } from '@temporalio/client';
import { failedAs } from '../backup/installation.ts';
import { section } from '../backup/report.ts';
import { OperatorFailure } from '../failure.ts';
import { environmentOf, resolveTarget, type TargetOptions } from '../target.ts';

export const reconcileCommand = async (
  options: TargetOptions & { dryRun: boolean; log: (line: string) => void; tenant?: string | undefined },
): Promise<Reconciled> => {
  const { dryRun, tenant } = options;
  const env = environmentOf(options);
  const { mongodb: uri, masterKey, temporal, intakeUrl, anchors } = resolveTarget(options);
  if (!temporal) throw new OperatorFailure('The address of Temporal is not known', 'set TEMPORAL_ADDRESS');
  const shared = env.AUDIT_ANCHORS_URI ? sharedAnchors(env.AUDIT_ANCHORS_URI, uri) : undefined;
  const store = openStore({
    uri,
    masterKey,
    numbers: { anchors, mirror: shared?.mirror, onError: (_, message) => options.log(message) },
  });
  const connection = Connection.lazy(temporal.connection);
  const dataConverter = encryptingConverter(store.dataKeys, undefined, env.PAYLOAD_ENCRYPTION !== 'off');
  const client = new Client({ connection, namespace: temporal.namespace, dataConverter });
  try {
    await store.checkSetUp();
    await shared?.sync();
    const result = await reconcile({ store, client, dryRun, intakeUrl }, { uri, tenant });
    if (!dryRun) await shared?.sync();
    return result;
  } catch (error) {
    return failedAs('Reconciling', 'run `perennial doctor`, then run this command again')(error);
  } finally {
    await Promise.all([connection.close(), store.close(), shared?.close()]);
  }
};

const items = (findings: Finding[]): string[] =>
  findings.map(({ workflowId, detail }) => `${workflowId}: ${detail}`);

export const reconcileLines = ({
  dryRun,
  compared,
  recovered,
  restarted,
  unresolved,
}: Reconciled): string[] => [
  `Compared ${compared} records with Temporal${dryRun ? '; nothing was changed' : ''}.`,
  ...(recovered.length + restarted.length + unresolved.length === 0 ? ['The store and Temporal agree.'] : []),
  ...section(dryRun ? 'Would recover from workflows:' : 'Recovered from workflows:', items(recovered)),
  ...section(dryRun ? 'Would restart:' : 'Restarted:', items(restarted)),
  ...section('Action required:', items(unresolved)),
];
