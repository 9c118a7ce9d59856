/** The mail that takes a quarterly report to the customer. */
import { reportSentText } from '@perennial/compose/quarterly-report/letters';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { sameAddress } from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import { byEmail } from '../link/url.ts';

type Deps = Pick<Store, 'quarterlyReports' | 'registers' | 'identity'>;
type Named = Recipient & { name?: string | undefined };

export const reportRecipients = async (deps: Deps, scope: Scope, id: string): Promise<Named[]> => {
  const customer = await deps.registers.get(scope, 'customers', id);
  if (!customer) return [];
  const { locale } = customer;
  const owners = (await ownersOf(deps, scope, id)).map(byEmail);
  const isOwner = (email: string): boolean =>
    owners.some(({ contacts }) => sameAddress(contacts.email, email));
  // Only an email carries a personal link, which a contact needs to open the report.
  const listed = customer.contacts.flatMap(({ name, email }, i) =>
    email && !isOwner(email) ? { id: `contact-${i + 1}`, name, contacts: { email }, locale } : [],
  );
  // Those who may not see the fee cannot open the report.
  const { feeVisibleTo } = await deps.identity.vendors.settings(scope.tenant);
  return feeVisibleTo === 'owner' ? owners : [...owners, ...listed];
};

export const reportMail = async (
  deps: Deps & { consoleUrl: string },
  scope: Scope,
  report: QuarterlyReport,
  period: string,
): Promise<(to: Recipient) => Delivery['payload']> => {
  const { id: contract, customer } = report.contract;
  const letter = {
    report,
    titles: await deps.quarterlyReports.titles(scope, report),
    url: `${deps.consoleUrl}/reports?${new URLSearchParams({ contract, period })}`,
    customer: await registeredName(deps, scope, 'customers', customer),
    vendor: (await deps.identity.vendors.get(scope.tenant))?.name,
  };
  return ({ locale }) => reportSentText(letter, locale);
};
