/** What only the person holds at present: somebody else takes it over first, so that nothing is left without anybody. */

import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import { endedStates } from '@perennial/domain/desk/ticket/rules';
import type { Obstacle } from '@perennial/domain/platform/erasure/rules';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

type Read = { rows: Collections; session: Session; tenant: string; person: string };

const listOf = async <N extends RegisterName>(
  { rows, session, tenant }: Read,
  register: N,
): Promise<RegisterRow<N>[]> => {
  const found = await rows.registers
    .find({ tenant, register }, { session })
    .sort({ id: 1, _id: 1 })
    .toArray();
  return found.map(({ row }) => registers[register].parse(row) as RegisterRow<N>);
};

const ofTickets = async ({ rows, session, tenant, person }: Read): Promise<Obstacle[]> => {
  const found = await rows.tickets
    .find({ tenant, assignee: person, state: { $nin: endedStates } }, { session })
    .sort({ number: 1, _id: 1 })
    .toArray();
  return found.map(({ record: { no } }) => ({
    code: 'ticket.assigned',
    subject: `ticket/${no}`,
    ...msg('erasure.assignee', { no, person }),
  }));
};

const ofApprovals = async ({ rows, session, tenant, person }: Read): Promise<Obstacle[]> => {
  const found = await rows.approvals
    .find({ tenant, open: true }, { session })
    .sort({ position: 1, _id: 1 })
    .toArray();
  return found
    .filter(({ record: { author, executor, signatures, delegations, breakGlass } }) =>
      [
        author,
        executor,
        breakGlass?.by,
        ...signatures.flatMap((s) => [s.by, s.onBehalfOf]),
        ...delegations.flatMap((d) => [d.from, d.to]),
      ].some((one) => one?.id === person),
    )
    .map(({ record: { no } }) => ({
      code: 'approval.open',
      subject: `approval/${no}`,
      ...msg('erasure.openApproval', { no, person }),
    }));
};

const ofRegisters = async (read: Read): Promise<Obstacle[]> => {
  const { person } = read;
  const [groups, people, rotas] = [
    await listOf(read, 'groups'),
    await listOf(read, 'people'),
    await listOf(read, 'rotas'),
  ];
  return [
    ...groups
      .filter((group) => group.lead === person)
      .map(({ id }) => ({
        code: 'group.lead' as const,
        subject: `groups/${id}`,
        ...msg('erasure.groupLead', { id, person }),
      })),
    ...people
      .filter((one) => one.manager === person)
      .map(({ id }) => ({
        code: 'person.manager' as const,
        subject: `people/${id}`,
        ...msg('erasure.onlyManager', { person, id }),
      })),
    ...rotas
      .filter((rota) => rota.people.every((one) => one === person))
      .map(({ id }) => ({
        code: 'rota.only' as const,
        subject: `rotas/${id}`,
        ...msg('erasure.onlyOnCall', { id }),
      })),
  ];
};

/** The newest version of a contract is what holds; older ones are swept. */
const ofContracts = async ({ rows, session, tenant, person }: Read): Promise<Obstacle[]> => {
  const found = await rows.contracts
    .find({ tenant, latest: true }, { session })
    .sort({ id: 1, _id: 1 })
    .toArray();
  return found
    .filter(({ contract: { counterparts = [] } }) =>
      counterparts.some(
        ({ vendor, escalation }) =>
          vendor.person === person || escalation.some(({ to }) => 'person' in to && to.person === person),
      ),
    )
    .map(({ id }) => ({
      code: 'contract.names',
      subject: `contract/${id}`,
      ...msg('erasure.counterpart', { id, person }),
    }));
};

export const obstaclesOf = async (read: Read): Promise<Obstacle[]> => [
  ...(await ofTickets(read)),
  ...(await ofApprovals(read)),
  ...(await ofRegisters(read)),
  ...(await ofContracts(read)),
];
