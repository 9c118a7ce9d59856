import { Group, Text, Title } from '@mantine/core';
import type { Contract } from '@perennial/client/client';
import { categories, categoryName } from '@perennial/features/contracts/outside-work/categories';
import { outsideWorkMessages } from '@perennial/features/contracts/outside-work/messages';
import { todayIn } from '@perennial/messages/format/time';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf } from '../../../parts/form/fields.ts';
import { Failed } from '../../../parts/state.tsx';

export const OutsideWork = ({ contract: { id, from, timeZone } }: { contract: Contract }) => {
  const [o, locale, { can }] = [useMessages(outsideWorkMessages), useLocale(), useMe()];
  const [params, today] = [{ id }, todayIn(timeZone)];
  const { data, error } = useQuery({
    queryKey: ['contract', id, 'outside-work'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/outside-work', { params, signal }),
    enabled: can('contract-year.read'),
  });
  if (error) return <Failed error={error} />;
  const mayWrite = can('outside-work.write') && from <= today;
  if (!mayWrite && !data?.items.length) return null;
  const choices = categories.map((value) => ({ value, label: categoryName(value, locale) }));
  const fields: FieldOf<'/v1/contracts/{id}/outside-work'>[] = [
    { kind: 'line', name: 'title', label: o('title') },
    { kind: 'date', name: 'on', label: o('on'), initially: today, half: true },
    { kind: 'pick', name: 'category', label: o('category'), choices, initially: 'desk', half: true },
  ];
  return (
    <>
      <Group justify="space-between">
        <Title order={2} size="h5">
          {o('work.plural')}
        </Title>
        {mayWrite ? (
          <DialogButton
            label={o('add')}
            intro={o('intro')}
            form={bind(fields, undefined)}
            send={(body) => postForm('/v1/contracts/{id}/outside-work', { params, body })}
            changes={[]}
          />
        ) : null}
      </Group>
      {data?.items.map(({ no, on, title, category }) => (
        <Group key={no} justify="space-between">
          <Text size="sm" translate="no">
            {[on, categoryName(category, locale), title].join(' · ')}
          </Text>
          {mayWrite ? (
            <DialogButton
              label={o('remove')}
              aria-label={`${o('remove')}: ${title}`}
              intro={title}
              form={{ fields: [], bodyOf: () => ({ no }) }}
              send={(body) => api.post('/v1/contracts/{id}/outside-work/remove', { params, body })}
              changes={[]}
            />
          ) : null}
        </Group>
      ))}
    </>
  );
};
