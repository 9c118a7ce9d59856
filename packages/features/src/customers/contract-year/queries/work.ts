import { may } from '@perennial/domain/platform/access/policy';
import { addDays, instantOn } from '@perennial/domain/time/dates';
import type { Work } from '@perennial/feature-kit/record/entry';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import type { Locale } from '@perennial/messages/translate';
import type { WorkQuery } from '../../../hooks.ts';
import { startOfObligation } from '../rules/start-link.ts';
import type { PendingYear } from './pending.ts';

type Reader = { locale: Locale; lead: string | undefined; confirmByMail: boolean };
type DueWork = Work & { dueOn: string };

const workOf = (year: PendingYear, { locale, lead, confirmByMail }: Reader): DueWork[] => {
  const t = yearMessages(locale);
  return year.obligations.map((obligation) => {
    const { id: part, kind, site, dueOn, owner = lead, observed, state } = obligation;
    const { link, permission } = startOfObligation(year, obligation);
    const isSentByHand = confirmByMail && kind === 'quarterly-report';
    // A Schedule starts this one, so it needs a person only once it is late.
    const isAutomatic = observed && !isSentByHand && state === 'open';
    return {
      kind: 'obligation',
      kindName: t('obligation'),
      no: year.id,
      part,
      title: t(`kind.${kind}`),
      customer: year.customer,
      site,
      owner,
      permission,
      dueOn,
      dueAt: instantOn(year.timeZone, addDays(dueOn, 1)) - 1,
      action: isAutomatic ? 'wait' : 'start',
      link: isAutomatic ? `/contract-years/${year.id}` : link,
    };
  });
};

/** An entry lasts as long as the store caches that revision of its year. */
const cache = new WeakMap<PendingYear, Record<string, DueWork[]>>();

const cachedWorkOf = (year: PendingYear, reader: Reader): DueWork[] => {
  const byReader = cache.get(year) ?? {};
  cache.set(year, byReader);
  const key = `${reader.locale}/${reader.lead ?? ''}/${reader.confirmByMail}`;
  byReader[key] ??= workOf(year, reader);
  return byReader[key];
};

export const obligationWork = async ({
  store,
  scope,
  locale,
  customer,
  through,
}: WorkQuery): Promise<Work[]> => {
  if (scope.customer !== undefined || !may(scope, 'contract-year.read')) return [];
  const [years, lead, { confirmByMail }] = await Promise.all([
    store.yearReads.pending(scope.tenant, customer, through),
    store.yearReads.defaultOwner(scope.tenant),
    store.identity.vendors.settings(scope.tenant),
  ]);
  return years.flatMap((year) =>
    cachedWorkOf(year, { locale, lead, confirmByMail }).filter(({ dueOn }) => dueOn <= through),
  );
};
