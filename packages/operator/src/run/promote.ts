import { promoteBuild } from '@perennial/temporal/deployment';
import { Connection } from '@temporalio/client';
import { failedAs } from '../backup/installation.ts';
import { OperatorFailure } from '../failure.ts';
import { locateTarget, type TargetOptions } from '../target.ts';

/** @throws Error with a `remedy` */
export const promoteCommand = async (options: TargetOptions, buildId: string): Promise<void> => {
  const { temporal } = locateTarget(options);
  if (!temporal) throw new OperatorFailure('The address of Temporal is not known', 'set TEMPORAL_ADDRESS');
  const connection = Connection.lazy(temporal.connection);
  try {
    await promoteBuild({ connection, namespace: temporal.namespace }, buildId);
  } catch (error) {
    failedAs(`Promoting ${buildId}`, 'run `perennial doctor`, then run this command again')(error);
  } finally {
    await connection.close();
  }
};
