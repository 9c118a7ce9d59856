/** The page of any register: a list with a filter, and buttons to add, edit, import and export. */

import { Group, Text } from '@mantine/core';
import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import type { Column } from '../../../parts/data-table.tsx';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { AddCustomer } from './add-customer.tsx';
import { customers, interfaces, modules } from './customers.ts';
import { type Description, useRegisterContext } from './description.ts';
import { RetireRota, RotaPreview } from './rota.tsx';
import { AddRow, EditRow } from './row-dialog.tsx';
import { rowsQuery } from './rows.ts';
import { sites } from './sites.ts';
import { synonyms } from './synonyms.ts';
import { groups, rotas } from './team.ts';
import { Transfer } from './transfer.tsx';

type Props<N extends RegisterName> = {
  page: Description<N>;
  /** Replaces the usual button. */
  add?: ReactNode;
  /** More buttons for a row. */
  actionsOf?: (row: RegisterRow<N>) => ReactNode;
};

/** Every text in a row, however deep. */
const textsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [String(value)];

/** Keeps short values, such as a version, on one line when a long name squeezes their column. */
const unbroken = <Row,>([heading, cell]: Column<Row>): Column<Row> => [
  heading,
  (row) => {
    const value = cell(row);
    return typeof value === 'string' && value.length <= 12 ? <span data-whole>{value}</span> : value;
  },
];

export const RegisterList = <N extends RegisterName>({ page, add, actionsOf }: Props<N>) => {
  const t = useT();
  const mayWrite = useMe().can('register.write');
  const { register, nameOf, columns, none, how } = page;
  const name: Column<RegisterRow<N>> = [
    t('common.name'),
    (row) => (
      <Text size="sm" fw={500} title={`${t('common.id')}: ${row.id}`}>
        {nameOf(row)}
      </Text>
    ),
  ];
  const actions: Column<RegisterRow<N>> = [
    t('common.actions'),
    (row) => (
      <Group gap={4} wrap="nowrap" data-whole>
        <EditRow editor={page} row={row} name={nameOf(row)} miw="max-content" />
        {actionsOf?.(row)}
      </Group>
    ),
  ];
  return (
    <FilteredTable
      none={none}
      how={how}
      query={useQuery(rowsQuery(register))}
      keyOf={({ id }) => id}
      textOf={(row) => [
        ...textsIn(row),
        ...columns.map(([, cell]) => cell(row)).filter((cell) => typeof cell === 'string'),
      ]}
      columns={[name, ...columns.map(unbroken), ...(mayWrite ? [actions] : [])]}
      actions={
        <>
          <Transfer register={register} />
          {mayWrite ? (add ?? <AddRow editor={page} label={page.add} start={page.singular} />) : null}
        </>
      }
    />
  );
};

export const Groups = () => <RegisterList page={groups(useRegisterContext())} />;
export const Rotas = () => (
  <RegisterList
    page={{ ...rotas(useRegisterContext()), Preview: RotaPreview }}
    actionsOf={(rota) => <RetireRota rota={rota} />}
  />
);
export const Customers = () => <RegisterList page={customers(useRegisterContext())} add={<AddCustomer />} />;
export const Sites = () => {
  const context = useRegisterContext();
  const connect = ({ id }: { id: string }) => (
    <ButtonLink to="/sites/$id/connect" params={{ id }} size="xs" variant="default" miw="max-content">
      {context.s('sites.connect')}
    </ButtonLink>
  );
  return <RegisterList page={sites(context)} actionsOf={connect} />;
};
export const Modules = () => <RegisterList page={modules(useRegisterContext())} />;
export const Interfaces = () => <RegisterList page={interfaces(useRegisterContext())} />;
export const Synonyms = () => <RegisterList page={synonyms(useRegisterContext())} />;
