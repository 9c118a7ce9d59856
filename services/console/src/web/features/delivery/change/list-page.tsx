/** Change management: tabs for changes, notices, freezes and regulations. */
import { NativeSelect, Stack } from '@mantine/core';
import { changeStates } from '@perennial/domain/delivery/change/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { IconPlus } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { choicesOf } from '../../../parts/form/choices.ts';
import { Instant } from '../../../parts/instant.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { PageTabs, type Part } from '../../../parts/page-tabs.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Notices } from '../../contracts/change-notice/index.ts';
import { Regulations } from '../../quality/regulation/index.ts';
import { Freezes } from '../freeze/index.ts';
import { ChangeStateBadge, RiskBadge } from './badges.tsx';
import { useChanges } from './queries.ts';

const { useSearch, useNavigate } = getRouteApi('/changes');

const Changes = () => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, navigate, search] = [useNameOf(), useNavigate(), useSearch()];
  const { can } = useMe();
  const state = changeStates.find((one) => one === search.state);
  const query = useChanges(state);
  return (
    <Stack>
      <FilteredTable
        query={query}
        keyOf={({ no }) => no}
        textOf={({ no, title, customer, risk, author }) => [
          no,
          title,
          nameOf('customers', customer),
          t(`riskClass.${risk}`),
          author.name,
        ]}
        none={d('change.none')}
        how={d('change.how')}
        filters={
          <NativeSelect
            size="xs"
            aria-label={t('common.state')}
            data={[
              { value: '', label: t('common.allStates') },
              ...choicesOf(changeStates, (one) => t(`changeState.${one}`)),
            ]}
            value={state ?? ''}
            onChange={({ currentTarget }) =>
              void navigate({ search: { state: currentTarget.value || undefined } })
            }
          />
        }
        actions={
          can('change.write') ? (
            <ButtonLink to="/changes/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
              {d('change.new')}
            </ButtonLink>
          ) : null
        }
        columns={[
          [
            t('common.number'),
            ({ no }) => (
              <TextLink to="/changes/$no" params={{ no }} size="sm" fw={600} data-row data-whole>
                {no}
              </TextLink>
            ),
          ],
          [t('common.title'), ({ title }) => title],
          [t('common.state'), (change) => <ChangeStateBadge state={change.state} />],
          [d('change.risk'), ({ risk }) => <RiskBadge risk={risk} />],
          [d('change.kind'), ({ kind }) => <span data-whole>{t(`changeKind.${kind}`)}</span>],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [
            t('common.updated'),
            ({ updatedAt }) => (
              <span data-whole>
                <Instant at={updatedAt} />
              </span>
            ),
          ],
        ]}
      />
    </Stack>
  );
};

const tabs = ['changes', 'notices', 'freezes', 'regulations'] as const;

const parts: Record<(typeof tabs)[number], Part> = {
  changes: { needs: 'change.read', content: Changes },
  notices: { needs: 'change.read', content: Notices },
  freezes: { needs: 'register.read', content: Freezes },
  regulations: { needs: 'change.read', content: Regulations },
};

export const ChangesPage = () => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [navigate, search] = [useNavigate(), useSearch()];
  return (
    <Stack>
      <PageTitle title={t('page.changes')} />
      <PageTabs
        parts={parts}
        all={tabs}
        tab={tabs.find((one) => one === search.tab)}
        nameOf={(one) => d(`changeTab.${one}`)}
        onChange={(tab) => void navigate({ search: { tab } })}
      />
    </Stack>
  );
};
