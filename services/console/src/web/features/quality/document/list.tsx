import { Badge, Group } from '@mantine/core';
import type { ControlledDocument } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { documentsQuery } from '../../../api/training.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useAudienceText } from '../../../parts/audience.tsx';
import type { Column } from '../../../parts/data-table.tsx';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { StateBadge } from './revision.tsx';

export const DocumentList = () => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { can, customer } = useMe();
  const audienceText = useAudienceText();
  const query = useQuery(documentsQuery);
  const ofStaff: Column<ControlledDocument>[] = [
    [s('audience'), ({ control }) => control && audienceText(control.audience)],
    [
      s('reviewOn'),
      ({ control }) =>
        control?.needsReview ? (
          <Badge variant="light" color="orange" miw="max-content">
            {s('needsReview')}
          </Badge>
        ) : (
          control?.reviewOn
        ),
    ],
  ];
  return (
    <FilteredTable
      query={query}
      keyOf={({ no }) => no}
      textOf={({ no, title, type, state }) => [no, title, r(`type.${type}`), r(`state.${state}`)]}
      none={s('documents.none')}
      how={s(customer === undefined ? 'documents.how' : 'documents.howCustomer')}
      actions={
        can('document.write') && (
          <ButtonLink size="xs" to="/documents/new">
            {s('document.add')}
          </ButtonLink>
        )
      }
      columns={[
        [
          r('field.title'),
          ({ no, title }) => (
            <TextLink to="/documents/$no" params={{ no }} size="sm" translate="no" data-row>
              {`${no} ${title}`}
            </TextLink>
          ),
        ],
        [s('type'), ({ type }) => r(`type.${type}`)],
        [r('field.revision'), ({ revision }) => revision],
        [
          r('field.state'),
          ({ revisions }) => (
            <Group gap={6}>
              {revisions.map(
                ({ number, state }) => state !== 'discarded' && <StateBadge key={number} state={state} />,
              )}
            </Group>
          ),
        ],
        ...(customer === undefined ? ofStaff : []),
      ]}
    />
  );
};
