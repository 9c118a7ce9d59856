/** Adds a person in one step: the register row, the support group, the role with its training, and the invitation. */
import type { ButtonProps } from '@mantine/core';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import { IconPlus } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef } from 'react';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { languages } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, given, type Values } from '../../../parts/form/fields.ts';
import {
  createRow,
  freeId,
  idField,
  rowsQuery,
  updateRow,
  useRegisterContext,
} from '../../customers/register/index.ts';
import { auditPeriodFields, auditPeriodIn } from '../key/index.ts';
import { dateIn, inOneYear, roleChoices } from './fields.ts';
import { InvitationLink } from './invitation.tsx';
import { grantRole, invite, peopleQuery, recordTraining } from './queries.ts';

const half = true;

const takesTickets = ({ role = '' }: Values): boolean => ['agent', 'engineer', 'lead'].includes(role);

const onlyOf = (entries: readonly { id: string }[]): string | undefined =>
  entries.length === 1 ? entries[0]?.id : undefined;

type Props = ButtonProps & { side: 'staff' | 'customer'; label?: string; firstRole?: string };

export const AddPerson = ({ side, label, firstRole, ...button }: Props) => {
  const { t, s, locale, timeZone } = useRegisterContext();
  const client = useQueryClient();
  const { can, confirmByMail = false } = useMe();
  const mayManage = can('person.manage');
  // Such an owner is only listed, and gets the role by acknowledging a notice.
  const enrolsAlone = ({ role }: Values): boolean => confirmByMail && role === 'customer-owner';
  const needsTraining = (values: Values): boolean =>
    Object.hasOwn(requiredCourse, values.role ?? '') && !enrolsAlone(values);
  const [customers, groups] = [useEntries('customers'), useEntries('groups')];
  const isStaff = side === 'staff';
  // If a later request fails, the retry updates the same person instead of adding a second one.
  const created = useRef<{ name: string; id: string }>(undefined);
  const people = useQuery({ ...peopleQuery, enabled: mayManage && isStaff }).data?.items;
  const groupRows = useQuery({ ...rowsQuery('groups'), enabled: mayManage && isStaff }).data?.items;
  // A new vendor's group is led by its administrator until there is a lead.
  const offersHandover = ({ role, group }: Values): boolean => {
    const lead = groupRows?.find(({ id }) => id === group)?.lead;
    const held = people?.find(({ id }) => id === lead)?.roles.map((grant) => grant.role) ?? [];
    return role === 'lead' && held.includes('administrator') && !held.includes('lead');
  };

  const access: Field[] = [
    {
      kind: 'pick',
      name: 'role',
      label: t('common.role'),
      choices: roleChoices(t, isStaff),
      initially: firstRole ?? (isStaff ? 'agent' : 'customer'),
      half,
    },
    {
      kind: 'date',
      name: 'expiresAt',
      label: s('person.roleUntil'),
      initially: inOneYear(),
      half,
      when: (values) => !enrolsAlone(values),
    },
    ...auditPeriodFields(t),
    {
      kind: 'date',
      name: 'date',
      label: s('training.signingPassed'),
      hint: s('training.required'),
      when: needsTraining,
    },
    {
      kind: 'entry',
      of: 'groups',
      name: 'group',
      label: t('common.supportGroup'),
      initially: onlyOf(groups),
      optional: true,
      half,
      when: takesTickets,
    },
    { kind: 'line', name: 'reason', label: t('common.reason'), initially: s(`person.reason.${side}`), half },
    {
      kind: 'flag',
      name: 'leadsGroup',
      label: s('person.takeOverGroup'),
      initially: 'true',
      when: offersHandover,
    },
    { kind: 'flag', name: 'invite', label: s('invite.now'), initially: 'true' },
  ];
  const fields: Field[] = [
    { kind: 'line', name: 'name', label: s('person.name'), half },
    {
      kind: 'email',
      name: 'email',
      label: t('common.email'),
      optional: (values) => values.invite !== 'true',
      half,
    },
    {
      kind: 'entry',
      of: 'customers',
      name: 'customer',
      label: t('common.customer'),
      initially: onlyOf(customers),
      when: () => !isStaff,
    },
    ...(mayManage ? access : []),
    { kind: 'pick', name: 'locale', label: s('field.language'), choices: languages, initially: locale, half },
    { ...idField(s), half },
  ];

  const send = async (values: Values) => {
    const {
      name = '',
      email,
      id: typedId,
      reason = s(`person.reason.${side}`),
    } = given(values, 'name', 'email', 'id', 'reason');
    const { items } = await client.fetchQuery({ ...peopleQuery, staleTime: 0 });
    const earlier = created.current?.name === name ? created.current.id : undefined;
    // Somebody whom the customer already lists gets the account.
    const listed = items.find(
      (one) =>
        !isStaff &&
        one.customer === values.customer &&
        one.status === 'uninvited' &&
        one.name === name &&
        email !== undefined &&
        one.email?.toLowerCase() === email.toLowerCase(),
    )?.id;
    const twin = items.find(
      (one) =>
        one.id !== (earlier ?? listed) &&
        email !== undefined &&
        one.email?.toLowerCase() === email.toLowerCase(),
    );
    if (twin) throw new Error(s('person.emailTaken', { name: twin.name }));
    const isTrained = mayManage && needsTraining(values);
    if (isTrained && (values.date ?? '') > dateIn(0)) throw new Error(s('training.inFuture'));
    const id = earlier ?? listed ?? typedId ?? freeId(email?.split('@')[0] ?? name, 'person', items);
    const row = {
      id,
      name,
      timeZone,
      ...given(values, 'locale'),
      contacts: given(values, 'email'),
      ...(isStaff ? {} : given(values, 'customer')),
    };
    if (earlier) await updateRow('people', id, () => row, reason);
    else if (!listed) await createRow('people', row, s('field.idTaken', { id }));
    if (!listed) created.current = { name, id };
    const invitation = values.invite === 'true' ? await invite(id, { reason }) : undefined;
    if (values.group && takesTickets(values)) {
      await updateRow(
        'groups',
        values.group,
        ({ members }) => ({ members: [...new Set([...members, id])] }),
        reason,
      );
    }
    if (isTrained) await recordTraining(id, given(values, 'date', 'expiresAt'));
    if (enrolsAlone(values))
      await updateRow(
        'people',
        id,
        ({ roles }) => ({ roles: [...new Set([...roles, 'customer-owner'])] }),
        reason,
      );
    else if (mayManage)
      await grantRole(id, { ...given(values, 'role', 'expiresAt'), ...auditPeriodIn(values), reason });
    if (values.group && values.leadsGroup && offersHandover(values))
      await updateRow('groups', values.group, () => ({ lead: id }), reason);
    created.current = undefined;
    return invitation;
  };

  return (
    <DialogButton
      leftSection={<IconPlus size={16} stroke={1.75} />}
      {...button}
      label={label ?? s(`person.add.${side}`)}
      form={{ fields, bodyOf: (values) => values }}
      send={send}
      answer={(invitation, close) => invitation && <InvitationLink invitation={invitation} onDone={close} />}
      changes={[]}
    />
  );
};
