/** Stores people's reports as evidence. The rows that differ bypass the workflow, and are joined with the report here. */
import type { SiteEvidence } from '@perennial/domain/delivery/upgrade/site/rules';
import { asEvidence, withoutCode } from '@perennial/messages/message';
import type { Text } from '@perennial/messages/plain';
import type { StoreContext } from '../../core/context.ts';
import { noteEvidence, readEvidence } from './evidence.ts';
import { invariantRows } from './invariant-rows.ts';
import type { SiteOf } from './port.ts';

const detailsRef = (commandId: string): { id: string; value: string } => ({
  id: commandId,
  value: 'details',
});

/** Scope-free. The full text of a report's evidence, which `flush` uses if the workflow accepts that command. */
export const stageDetails =
  (store: StoreContext) =>
  (of: SiteOf, commandId: string, details: Text): Promise<void> =>
    invariantRows(store).put(of, detailsRef(commandId), JSON.stringify(details));

/** Safe to repeat. */
export const noteReport = async (store: StoreContext, of: SiteOf, evidence: SiteEvidence): Promise<void> => {
  const { what, task, results } = evidence;
  if ((await readEvidence(store)(of, what)).some((one) => one.task?.commandId === task?.commandId)) return;
  const details = task && (await invariantRows(store).get(of, detailsRef(task.commandId)));
  await noteEvidence(store)(of, {
    ...evidence,
    results: details
      ? results.map((one) => ({ ...withoutCode('evidence', one), ...asEvidence(JSON.parse(details)) }))
      : results,
  });
};
