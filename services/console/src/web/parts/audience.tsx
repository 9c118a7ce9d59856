/** The audience of a controlled document or course: as form fields, and as text. */
import type { Audience } from '@perennial/client/client';
import { allCustomers } from '@perennial/domain/delivery/distribution/rules';
import { trainingPages } from '@perennial/features/quality/training/messages';
import { trainingRoles } from '@perennial/features/quality/training/rules';
import { useDirectory, useEntries, useNameOf } from '../api/directory.ts';
import { useMessages } from '../i18n/hooks.ts';
import type { Choice, NamedField } from './form/fields.ts';

/** Active people: of one customer, of the vendor (null), or all. */
export const usePeople = (): ((customer?: string | null) => Choice[]) => {
  const [{ people }, nameOf] = [useDirectory(), useNameOf()];
  return (customer) =>
    people
      .filter((one) => !one.deactivatedAt && (customer === undefined || customer === (one.customer ?? null)))
      .map(({ id, name, customer: of }) => ({
        value: id,
        label: customer === undefined && of ? `${name} · ${nameOf('customers', of)}` : name,
      }));
};

export const useAudienceFields = (): NamedField<'audience'>[] => {
  const s = useMessages(trainingPages);
  const customers = useEntries('customers');
  const peopleOf = usePeople();
  const choices = [
    { value: allCustomers, label: s('audience.all') },
    ...customers.map(({ id, name }) => ({ value: id, label: name })),
  ];
  const optional = true;
  return [
    { kind: 'heading', name: 'distribution', label: s('audience'), hint: s('audience.hint') },
    {
      kind: 'many',
      name: 'audience.customers',
      label: s('audience.customers'),
      choices,
      optional,
      half: true,
    },
    {
      kind: 'line',
      name: 'audience.roles',
      label: s('audience.roles'),
      optional,
      half: true,
      placeholder: trainingRoles.join(', '),
      codec: {
        read: (value) => [value].flat().join(', '),
        write: (text) => text.split(/[,，、]/).flatMap((role) => role.trim() || []),
      },
    },
    { kind: 'flag', name: 'audience.staff', label: s('audience.staff'), optional },
    { kind: 'many', name: 'audience.people', label: s('audience.people'), choices: peopleOf(), optional },
  ];
};

export const useAudienceText = (): ((audience: Audience) => string) => {
  const s = useMessages(trainingPages);
  const nameOf = useNameOf();
  const roleName = (role: string): string => {
    const known = trainingRoles.find((one) => one === role);
    return known ? s(`role.${known}`) : role;
  };
  return ({ staff, customers, roles, people }) => {
    const groups = [
      ...(staff ? [s('audience.staff')] : []),
      ...customers.map((id) => (id === allCustomers ? s('audience.all') : nameOf('customers', id))),
    ].join(', ');
    const narrowed =
      groups && roles.length > 0
        ? s('audience.only', { groups, roles: roles.map(roleName).join(', ') })
        : groups;
    return (
      [narrowed, ...people.map((id) => nameOf('people', id))].filter(Boolean).join(' · ') ||
      s('audience.nobody')
    );
  };
};
