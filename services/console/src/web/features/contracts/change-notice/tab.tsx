/** Change notices sent to customers, and their acknowledgements. */

import { Badge } from '@mantine/core';
import type { ChangeNotice } from '@perennial/client/client';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useLocalized, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';

const noticesKey = ['change-notices'];

export const Acknowledgement = ({
  notice: { no, acknowledged, escalatedAt, calledOffAt },
}: {
  notice: ChangeNotice;
}) => {
  const t = useT();
  const { can } = useMe();
  const nameOf = useNameOf();
  if (calledOffAt) return t('changeNotice.cancelled');
  if (acknowledged)
    return (
      <>
        {/^contact(-|$)/.test(acknowledged.by)
          ? (acknowledged.note ?? t('role.customer'))
          : nameOf('people', acknowledged.by)}{' '}
        · <Instant at={acknowledged.at} />
      </>
    );
  return (
    <>
      <Badge size="sm" variant="light" color={escalatedAt ? 'orange' : 'gray'} tt="none" mr="xs">
        {escalatedAt ? t('changeNotice.overdue') : t('changeNotice.pending')}
      </Badge>
      {can('notice.acknowledge') ? (
        <DialogButton
          label={t('changeNotice.acknowledge')}
          aria-label={`${t('changeNotice.acknowledge')}: ${no}`}
          form={{
            fields: [{ kind: 'line', name: 'note', label: t('common.note'), optional: true }],
            bodyOf: (values) => given(values, 'note'),
          }}
          send={(body, idempotencyKey) =>
            postForm('/v1/change-notices/{no}/acknowledge', { params: { no }, body, idempotencyKey })
          }
          changes={noticesKey}
        />
      ) : null}
    </>
  );
};

export const Notices = () => {
  const t = useT();
  const localized = useLocalized();
  const nameOf = useNameOf();
  const query = usePagedList({
    queryKey: [...noticesKey, 'list'],
    fetchPage: (position, signal) =>
      api.get('/v1/change-notices', { query: { limit: 100, ...position }, signal }),
  });
  return (
    <DataTable
      query={query}
      keyOf={({ no }) => no}
      none={t('changeNotice.empty')}
      how={t('changeNotice.emptyHint')}
      columns={[
        [t('common.number'), ({ no }) => no],
        [
          t('changeNotice.change'),
          ({ subject, title }) => (
            <>
              <SubjectLink type={subject.type} id={subject.id} /> {localized(title)}
            </>
          ),
        ],
        [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
        [t('changeNotice.sent'), ({ sentAt }) => <Instant at={sentAt} />],
        [
          t('changeNotice.start'),
          ({ earliestStart, slots = [] }) => (
            <>
              <Instant at={earliestStart} />
              {slots.map(({ siteName, startsAt }) => (
                <div key={`${siteName} ${startsAt}`}>
                  {siteName} · {t('upgradeSite.postponedTo')} <Instant at={startsAt} />
                </div>
              ))}
            </>
          ),
        ],
        [t('changeNotice.acknowledgement'), (notice) => <Acknowledgement notice={notice} />],
      ]}
    />
  );
};
