/** The user's own reading and courses. */
import { Group } from '@mantine/core';
import type { Standing } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { isOwed } from '@perennial/features/quality/training/rules';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import {
  CertificateLink,
  dayOf,
  StandingBadge,
  standingsQuery,
  useStandingText,
} from '../../../parts/standings.tsx';
import { ItemLink } from './item-link.tsx';

const Record = ({ standing: { kind, title, record } }: { standing: Standing }) => {
  const s = useMessages(trainingPages);
  if (kind === 'reading' || !record) return null;
  return (
    <Group gap="sm">
      <CertificateLink record={record.id} />
      {record.session && !record.confirmedAt ? (
        <DialogButton
          size="compact-xs"
          label={s('attended')}
          aria-label={`${s('attended')}: ${title}`}
          intro={s('attended.statement', { title, date: dayOf(record.date) })}
          form={{ fields: [], bodyOf: () => ({}) }}
          send={() => api.post('/v1/training/{id}/confirm', { params: { id: record.id } })}
          changes={['training']}
        />
      ) : null}
    </Group>
  );
};

export const Mine = () => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { id } = useMe();
  const textOf = useStandingText();
  const query = useQuery({
    ...standingsQuery({ person: id }),
    select: ({ items }) => ({
      items: items.toSorted((a, b) => Number(isOwed(b.state)) - Number(isOwed(a.state))),
    }),
  });
  return (
    <DataTable
      query={query}
      keyOf={({ item }) => item}
      none={s('mine.none')}
      how={s('mine.how')}
      columns={[
        [r('field.title'), (one) => <ItemLink {...one} />],
        [r('field.state'), ({ state }) => <StandingBadge state={state} />],
        [s('details'), (one) => textOf(one)],
        [r('field.record'), (one) => <Record standing={one} />],
      ]}
    />
  );
};
