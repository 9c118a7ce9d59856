/** The filters of the board and the list. They are stored in the URL. */

import { Button, Chip, Group, Select } from '@mantine/core';
import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { levels, nobody } from '@perennial/domain/desk/ticket/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { tagsQuery } from './queries.ts';
import type { TicketFilter } from './search.ts';

type Name = 'customer' | 'module' | 'assignee' | 'tag';
type Props = { filter: TicketFilter; onChange: (filter: TicketFilter) => void };

const without = (filter: TicketFilter, name: keyof TicketFilter): TicketFilter => {
  const { [name]: _, ...rest } = filter;
  return rest;
};

export const TicketFilters = ({ filter, onChange }: Props) => {
  const t = useT();
  const me = useMe();
  const customers = useEntries('customers');
  const modules = useEntries('modules');
  const people = useEntries('people');
  const { data: tags = [] } = useQuery({ ...tagsQuery, enabled: me.customer === undefined });
  const labelOf = (name: Name): string => (name === 'tag' ? t('ticket.tag') : t(`common.${name}`));
  const choices: Record<Name, { id: string; name: string }[]> = {
    customer: customers.length > 1 ? customers : [],
    module: modules.length > 1 ? [...modules, { id: unknownPlace, name: t('common.unknownPlace') }] : modules,
    assignee: people.length > 0 ? [{ id: nobody, name: t('ticket.unassigned') }, ...people] : [],
    tag: [...new Set([...tags, ...(filter.tag ? [filter.tag] : [])])].map((id) => ({ id, name: id })),
  };
  // On a phone the lists would fill the screen, so those that are not in use are behind a button.
  const [isOpen, setOpen] = useState(false);
  const isMine = filter.assignee === me.id;
  return (
    <Group gap="xs">
      <Chip.Group
        multiple
        value={filter.level ?? []}
        onChange={(chosen) => {
          const level = levels.filter((one) => chosen.includes(one));
          onChange(level.length === 0 ? without(filter, 'level') : { ...filter, level });
        }}
      >
        <Group gap={4} role="group" aria-label={t('common.level')}>
          {levels.map((level) => (
            <Chip key={level} value={level} size="xs" variant="outline">
              {level}
            </Chip>
          ))}
        </Group>
      </Chip.Group>
      {(['customer', 'module', 'assignee', 'tag'] as const)
        .filter((name) => choices[name].length > 0)
        .map((name) => (
          <Select
            key={name}
            size="xs"
            w={132}
            visibleFrom={isOpen || filter[name] ? undefined : 'sm'}
            aria-label={labelOf(name)}
            placeholder={labelOf(name)}
            searchable
            clearable
            value={filter[name] ?? null}
            data={choices[name].map(({ id, name: label }) => ({ value: id, label }))}
            onChange={(id) => onChange(id === null ? without(filter, name) : { ...filter, [name]: id })}
          />
        ))}
      {people.length > 0 ? (
        <Chip
          size="xs"
          variant="outline"
          checked={isMine}
          onChange={(mine) => onChange(mine ? { ...filter, assignee: me.id } : without(filter, 'assignee'))}
        >
          {t('common.assignedToMe')}
        </Chip>
      ) : null}
      {isOpen ? null : (
        <Button size="compact-xs" variant="subtle" hiddenFrom="sm" onClick={() => setOpen(true)}>
          {t('ticketList.moreFilters')}
        </Button>
      )}
      {Object.keys(filter).length > 0 ? (
        <Button size="compact-xs" variant="subtle" onClick={() => onChange({})}>
          {t('common.clearFilters')}
        </Button>
      ) : null}
    </Group>
  );
};
