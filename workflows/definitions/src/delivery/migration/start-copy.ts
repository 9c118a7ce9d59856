/** The workflow a run opens for each table that is copied. */

import { copyHashOf, copyTableId, loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord, TableRun } from '@perennial/domain/delivery/migration/run/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import { type ChildWorkflowHandle, startChild, type Workflow, workflowInfo } from '@temporalio/workflow';
import { isAlreadyStarted } from '../../platform/flow/approvals.ts';
import { describedChild } from '../../platform/flow/describe.ts';
import { type CopyTableInput, copyTableWorkflow } from '../copy-table/contract.ts';

/**
 * The child survives continue-as-new and reports its outcome by signal. Returns its handle, or undefined if
 * it is already running.
 */
export const startCopy = async (
  record: MigrationRecord,
  table: TableRun,
  heartbeatMs: number,
): Promise<ChildWorkflowHandle<Workflow> | undefined> => {
  const { tenant, no, customer, site, terms } = record;
  const load = loadOf(record);
  const input: CopyTableInput = {
    tenant,
    no,
    planHash: copyHashOf(record),
    load,
    table: table.name,
    lanes: terms.lanes,
    heartbeatMs,
    attempt: table.attempt,
    parent: { workflowId: workflowInfo().workflowId },
  };
  try {
    return await startChild(copyTableWorkflow, {
      workflowId: copyTableId(record, load, table.name),
      args: [input],
      parentClosePolicy: 'ABANDON',
      workflowIdReusePolicy: 'ALLOW_DUPLICATE',
      searchAttributes: {
        Tenant: [tenant],
        Kind: [copyTableWorkflow],
        Phase: [load],
        Customer: [customer],
        Site: [site],
      },
      ...describedChild({ no, summary: summaryLine(no, load, table.name) }),
      priority: { priorityKey: 4, fairnessKey: tenant.slice(0, 64) },
    });
  } catch (e) {
    if (!isAlreadyStarted(e)) throw e;
    return undefined;
  }
};
