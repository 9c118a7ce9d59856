/** The requirements and the intended use of a product. */
import { Checkbox, Select, Stack } from '@mantine/core';
import type { RequirementList } from '@perennial/client/client';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { useRequirementForm } from './form.ts';
import { ImportRequirements } from './import.tsx';
import { IntendedUse } from './intended-use.tsx';
import { RequirementRow } from './row.tsx';
import { showWarnings } from './saved.tsx';

type Props = { product: string; list: RequirementList };

const route = getRouteApi('/requirements');

const Actions = ({ product, list }: Props) => {
  const [r, { customer }, form] = [
    useMessages(requirementMessages),
    useMe(),
    useRequirementForm(list.modules),
  ];
  return (
    <>
      {customer ? null : (
        <DialogButton
          label={r('starters')}
          intro={<Note>{r('startersHint')}</Note>}
          form={{ fields: [], bodyOf: () => ({ product }) }}
          send={(body) => api.post('/v1/requirements/adopt', { body })}
          answer={showWarnings}
          changes={['requirements']}
        />
      )}
      <ImportRequirements product={product} />
      <DialogButton
        label={r('add')}
        submit={r('save')}
        variant="filled"
        form={form}
        // The server itself refuses a key that exists.
        send={(body) => postForm('/v1/requirements', { body: { ...body, product }, ifMatch: undefined })}
        answer={showWarnings}
        changes={['requirements']}
      />
    </>
  );
};

const OfProduct = ({ product, list }: Props) => {
  const [r, localized, nameOf, { can, customer }] = [
    useMessages(requirementMessages),
    useLocalized(),
    useNameOf(),
    useMe(),
  ];
  const [showsRetired, setShowsRetired] = useState(false);
  const items = list.items
    .filter((one) => one.product === product && (showsRetired || !one.retired))
    .sort((a, b) => Number(b.customer === customer) - Number(a.customer === customer));
  return (
    <>
      <IntendedUse product={product} uses={list.intendedUses.filter((one) => one.product === product)} />
      <FilteredTable
        query={{ data: { items } }}
        keyOf={({ id }) => id}
        textOf={(one) => [
          one.key,
          localized(one.title),
          nameOf('modules', one.module),
          r(`risk.${one.risk}`),
          one.customer && nameOf('customers', one.customer),
        ]}
        none={r('none')}
        how={r('noneHint')}
        minWidth={0}
        filters={
          <Checkbox
            size="xs"
            label={r('showRetired')}
            checked={showsRetired}
            onChange={({ currentTarget }) => setShowsRetired(currentTarget.checked)}
          />
        }
        actions={can('requirement.write') && <Actions product={product} list={list} />}
        columns={[[r('title'), (one) => <RequirementRow requirement={one} modules={list.modules} />]]}
      />
    </>
  );
};

export const RequirementsPage = () => {
  const [t, r, nameOf] = [useT(), useMessages(requirementMessages), useNameOf()];
  const [search, navigate] = [route.useSearch(), route.useNavigate()];
  const { data, error, refetch } = useQuery({
    queryKey: ['requirements', 'list'],
    queryFn: ({ signal }) => api.get('/v1/requirements', { query: { retired: 'true' }, signal }),
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const product = search.product ?? data.products[0];
  const picker = product && (
    <Select
      size="xs"
      aria-label={r('product')}
      allowDeselect={false}
      value={product}
      data={[...new Set([...data.products, product])].map((id) => ({
        value: id,
        label: nameOf('products', id) ?? id,
      }))}
      onChange={(id) => void navigate({ search: { product: id ?? product } })}
    />
  );
  return (
    <Stack>
      <PageTitle title={t('page.requirements')} actions={picker} />
      {product ? (
        <OfProduct key={product} product={product} list={data} />
      ) : (
        <Empty title={r('none')}>{r('noProducts')}</Empty>
      )}
    </Stack>
  );
};
