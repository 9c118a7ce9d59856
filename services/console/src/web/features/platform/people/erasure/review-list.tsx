/** The open items of an erasure. Nothing is ticked at first. */
import { Badge, Button, Checkbox, Text } from '@mantine/core';
import { useSet } from '@mantine/hooks';
import type { PersonOverview } from '@perennial/client/client';
import { erasureMessages } from '@perennial/messages/platform/erasure';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { firstPage } from '../../../../api/paging.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { DataTable } from '../../../../parts/data-table.tsx';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { Section } from '../../../../parts/section.tsx';
import { RecordLink } from './record-link.tsx';

export const ReviewList = ({
  person,
  open,
}: {
  person: Pick<PersonOverview, 'id' | 'customer'>;
  open: number;
}) => {
  const [t, e, nameOf] = [useT(), useMessages(erasureMessages), useNameOf()];
  const params = { id: person.id };
  const query = useQuery({
    queryKey: ['erasures', 'review', person.id],
    queryFn: ({ signal }) =>
      api.get('/v1/people/{id}/erase/review', {
        params,
        query: { state: 'open', limit: 300, ...firstPage },
        signal,
      }),
    gcTime: 0,
  });
  const items = query.data?.items ?? [];
  const ticked = useSet<string>();
  const erase = items.map(({ id }) => id).filter((id) => ticked.has(id));
  const rest = items.map(({ id }) => id).filter((id) => !ticked.has(id));
  const tickOwn = (): void => {
    for (const { id, customer } of items) if (customer === person.customer) ticked.add(id);
  };
  return (
    <Section
      title={e('review')}
      actions={
        <>
          {person.customer ? (
            <Button size="xs" variant="default" onClick={tickOwn}>
              {e('tickOwn')}
            </Button>
          ) : null}
          <DialogButton
            label={e('apply')}
            variant="filled"
            intro={e('apply.about', { erase: erase.length })}
            form={{
              fields: [
                {
                  kind: 'flag',
                  name: 'keepRest',
                  label: e('keepRest', { keep: rest.length }),
                  when: () => rest.length > 0,
                },
                { kind: 'line', name: 'reason', label: t('common.reason') },
              ],
              bodyOf: ({ keepRest, reason }) => ({ erase, keep: keepRest ? rest : [], reason }),
            }}
            send={(body) => postForm('/v1/people/{id}/erase/review', { params, body })}
            changes={['erasures']}
          />
        </>
      }
    >
      <Text size="sm" c="dimmed">
        {e('review.about')} {query.data?.nextCursor ? e('review.shown', { shown: items.length, open }) : null}
      </Text>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={e('review.none')}
        columns={[
          [
            e('tick'),
            ({ id, record, excerpt }) => (
              <Checkbox
                aria-label={`${record}: ${excerpt}`}
                checked={ticked.has(id)}
                onChange={() => (ticked.has(id) ? ticked.delete(id) : ticked.add(id))}
              />
            ),
          ],
          [
            e('content'),
            ({ kind, field, excerpt }) => (
              <span translate="no">{kind === 'field' ? `${field}: ${excerpt}` : excerpt}</span>
            ),
          ],
          [e('record'), ({ record }) => <RecordLink record={record} />],
          [
            e('customer'),
            ({ customer }) => (
              <>
                {nameOf('customers', customer)}{' '}
                {customer && person.customer && customer !== person.customer ? (
                  <Badge color="orange" variant="light">
                    {e('otherCustomer')}
                  </Badge>
                ) : null}
              </>
            ),
          ],
          [e('effect'), ({ kind }) => e(`kind.${kind}`)],
        ]}
      />
    </Section>
  );
};
