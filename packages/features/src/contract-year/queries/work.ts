import { may } from '@perennial/domain/access/policy';
import { addDays, instantOn } from '@perennial/domain/time/dates';
import type { Work } from '@perennial/feature-kit/record/entry';
import { yearMessages } from '@perennial/messages/contract-year';
import type { WorkQuery } from '../../hooks.ts';
import { startOfObligation } from '../rules/start-link.ts';

export const obligationWork = async ({
  store,
  scope,
  locale,
  customer,
  through,
}: WorkQuery): Promise<Work[]> => {
  if (scope.customer !== undefined || !may(scope, 'contract-year.read')) return [];
  const t = yearMessages(locale);
  const [years, lead] = await Promise.all([
    store.yearReads.dueBy(scope.tenant, customer, through),
    store.yearReads.defaultOwner(scope.tenant),
  ]);
  return years.flatMap((year) =>
    year.obligations.map((obligation): Work => {
      const { id: part, kind, site, dueOn, owner = lead, observed, state } = obligation;
      return {
        ...startOfObligation(year, obligation),
        kind: 'obligation',
        kindName: t('obligation'),
        no: year.id,
        part,
        title: t(`kind.${kind}`),
        customer: year.customer,
        site,
        owner,
        dueOn,
        dueAt: instantOn(year.timeZone, addDays(dueOn, 1)) - 1,
        // A Schedule starts this one, so it needs a person only once it is late.
        ...(observed && state === 'open'
          ? { action: 'wait', link: `/contract-years/${year.id}` }
          : { action: 'start' }),
      };
    }),
  );
};
