import { reportLetter } from '@perennial/compose/quarterly-report/highlights';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { IntakeDeps } from '../../../api-deps.ts';
import { byEmail, consolePaths } from '../../../contracts/report/link/url.ts';
import { drillReportSummary } from '../summary.ts';

/** Only the vendor's staff sign a drill's report, so the owner gets it when they have. Safe to repeat. */
export const sendSignedReport = async (
  { store, now, urls }: Pick<IntakeDeps, 'store' | 'now' | 'urls'>,
  signer: Scope,
  { no: approval, gate, subject }: ApprovalRecord,
): Promise<void> => {
  const scope = vendorOf(signer);
  if (gate !== 'report' || (await store.approvals.get(scope, approval))?.state !== 'approved') return;
  const drill = await store.drills.get(scope, subject.id);
  if (!drill?.result) return;
  const { tenant, customer, no } = drill;
  const summary = drillReportSummary(drill, drill.result);
  const vendor = (await store.identity.vendors.get(tenant))?.name;
  const url = `${urls.console}${consolePaths.drill}${no}`;
  await store.deliveries.queue(
    notify({
      id: `drill-report/${tenant}/${no}`,
      tenant,
      customer,
      about: no,
      event: 'drill',
      now: now(),
      to: (await ownersOf(store, scope, customer)).map(byEmail),
      text: ({ locale }) => {
        const { title, changes, risk, unchecked } = summary[locale];
        const highlights = { work: changes, setbacks: risk, credits: [], limits: unchecked };
        return { subject: title, text: reportLetter({ report: title, highlights, url, vendor }, locale) };
      },
    }),
  );
};
