/** The trainings that the vendor recorded afterwards. */
import { Group } from '@mantine/core';
import type { HeldTraining } from '@perennial/client/client';
import { accountMessages, priceText } from '@perennial/features/billing/statement/messages';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { listText } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Section } from '../../../parts/section.tsx';
import { SetPrice } from '../../billing/statement/index.ts';

const { useSearch } = getRouteApi('/training');

const Actions = ({ no, customer, price, state }: HeldTraining) => {
  const [t, s, r, { can }] = [useT(), useMessages(trainingPages), useMessages(trainingMessages), useMe()];
  if (state === 'cancelled' || !can(price === undefined ? 'course.write' : 'price.write'))
    return r(`session.${state}`);
  return (
    <Group gap="xs">
      {can('price.write') ? <SetPrice of="held-trainings" no={no} customer={customer} price={price} /> : null}
      <DialogButton
        label={s('held.cancel')}
        intro={s('held.cancel.about')}
        form={bind([{ kind: 'line', name: 'reason', label: t('common.reason'), optional: true }], undefined)}
        edits={`held-training/${no}`}
        send={(body, _key, ifMatch) =>
          postForm('/v1/held-trainings/{no}/cancel', { ifMatch, params: { no }, body })
        }
        changes={[]}
      />
    </Group>
  );
};

export const HeldTrainings = () => {
  const [s, r, a] = [useMessages(trainingPages), useMessages(trainingMessages), useMessages(accountMessages)];
  const [nameOf, locale, { customer }] = [useNameOf(), useLocale(), useSearch()];
  const query = useQuery({
    queryKey: ['training', 'held', customer],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/held-trainings', { query: { ...page, customer }, signal }),
      ),
    }),
    staleTime: 0,
  });
  if (!query.error && !query.data?.items.length) return null;
  const namesOf = ({ attendees }: HeldTraining): string =>
    listText(
      attendees.map(({ name }) => name),
      locale,
    );
  return (
    <Section title={s('held.list')}>
      <FilteredTable
        query={query}
        keyOf={({ no }) => no}
        textOf={(one) => [one.no, one.title, nameOf('customers', one.customer), namesOf(one)]}
        none={s('sessions.none')}
        minWidth={960}
        columns={[
          [s('held.title'), ({ no, title }) => `${no} ${title}`],
          [s('held.on'), ({ heldOn }) => heldOn],
          [r('field.customer'), (one) => nameOf('customers', one.customer)],
          [s('held.people'), namesOf],
          [s('held.hours'), ({ hours }) => hours],
          [a('price'), (one) => priceText(one, locale)],
          [s('held.by'), ({ by }) => by.name],
          [r('field.state'), (one) => <Actions {...one} />],
        ]}
      />
    </Section>
  );
};
