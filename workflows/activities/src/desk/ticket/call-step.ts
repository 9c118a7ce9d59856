/** Finds an escalation step's recipient: the first who is active, reachable and outside quiet hours. */

import type { StepRequest, TicketActivities } from '@perennial/definitions/desk/ticket/activities';
import type { StepAudience } from '@perennial/domain/contracts/sla/policy/rules';
import { onCall } from '@perennial/domain/customers/register/on-call';
import { isQuiet } from '@perennial/domain/customers/register/quiet';
import { roleCode } from '@perennial/domain/customers/register/roles';
import type { Person } from '@perennial/domain/customers/register/schema';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { findRecipients } from '@perennial/store/platform/notification/recipients';

export type CallDeps = { registers: Pick<RegisterRepository, 'get' | 'people' | 'ticketStaff'> };

type Found = { audience: string; ids: string[] };

const ofGroup = async ({ registers }: CallDeps, scope: Scope, id: string | undefined) =>
  id === undefined ? undefined : registers.get(scope, 'groups', id);

const present = (...ids: (string | undefined)[]): string[] => ids.filter((id) => id !== undefined);

const idsOf = async (deps: CallDeps, scope: Scope, to: StepAudience, r: StepRequest): Promise<Found> => {
  if (to === 'assignee') return { audience: to, ids: present(r.assignee) };
  if (to === 'group')
    return { audience: to, ids: (await ofGroup(deps, scope, r.group))?.members.slice() ?? [] };
  if (to === 'lead') return { audience: to, ids: present((await ofGroup(deps, scope, r.group))?.lead) };
  if (to === 'next-manager') {
    const below = r.lastCalled ?? r.assignee ?? (await ofGroup(deps, scope, r.group))?.lead;
    const person = below === undefined ? undefined : await deps.registers.get(scope, 'people', below);
    return { audience: to, ids: present(person?.manager) };
  }
  if ('person' in to) return { audience: `person ${to.person}`, ids: [to.person] };
  if ('group' in to) {
    const group = await ofGroup(deps, scope, to.group);
    return { audience: `group ${to.group}`, ids: [...present(group?.lead), ...(group?.members ?? [])] };
  }
  if ('role' in to) {
    const people = await findRecipients(deps, scope, { of: [null], roles: [roleCode(to.role)] });
    return { audience: `role ${to.role}`, ids: people.map(({ id }) => id) };
  }
  const rota = await deps.registers.get(scope, 'rotas', to.rota);
  return { audience: `rota ${to.rota}`, ids: rota ? present(onCall(rota, r.at)) : [] };
};

/** Why this person cannot be escalated to now, or undefined. */
const obstacle = (
  person: Person | undefined,
  hasRole: boolean,
  { at, level }: StepRequest,
): string | undefined => {
  if (!person) return 'not in the register';
  if (person.deactivatedAt !== undefined) return 'deactivated';
  if (person.customer === undefined && !hasRole) return 'has no role';
  if (!isReachable(person)) return 'has no address';
  return isQuiet(person, level, at) ? 'quiet hours' : undefined;
};

export const callStep =
  (deps: CallDeps): TicketActivities['callStep'] =>
  async (request) => {
    const scope: Scope = { tenant: request.tenant, actor: systemActor, requestId: 'escalation' };
    const passedOver: string[] = [];
    for (const to of request.to) {
      const { audience, ids } = await idsOf(deps, scope, to, request);
      if (ids.length === 0) passedOver.push(`${audience}: nobody`);
      const staff = await deps.registers.ticketStaff(scope, ids);
      // A manager need not work on tickets to be escalated to.
      const mustWork = to === 'assignee' || (typeof to === 'object' && 'rota' in to);
      for (const id of new Set(ids)) {
        const hasRole = mustWork ? staff.get(id)?.canWork === true : staff.has(id);
        const why = obstacle(await deps.registers.get(scope, 'people', id), hasRole, request);
        if (why === undefined) return { called: [id], passedOver };
        passedOver.push(`${audience}: ${id} (${why})`);
      }
    }
    return { called: [], passedOver };
  };
