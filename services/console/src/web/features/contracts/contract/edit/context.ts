import type { ObligationKind } from '@perennial/domain/contracts/obligation/rules';
import { clockGoals } from '@perennial/domain/contracts/sla/policy/rules';
import { clockNames } from '@perennial/domain/contracts/sla/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { localName } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useDirectory, useEntries } from '../../../../api/directory.ts';
import { useClockName, useMessages } from '../../../../i18n/hooks.ts';
import type { Json } from '../../../../parts/form/bind.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import type { Choice } from '../../../../parts/form/fields.ts';
import { useRegisterContext } from '../../../customers/register/index.ts';
import { calendarsQuery } from '../../calendar/index.ts';
import { type ContractFile, hoursKey } from './model.ts';
import { useRecipients } from './recipients.ts';

/** Around the clock, each calendar, and whatever other hours the contract uses. */
const useHours = ({ levels, phases = [] }: ContractFile): Choice[] => {
  const { s, locale } = useRegisterContext();
  const calendars = useQuery(calendarsQuery).data?.items ?? [];
  const used = [levels, ...phases.map((phase) => phase.levels)].flatMap((terms) =>
    Object.values(terms).flatMap(({ clocks }) => clocks.map(({ hours }): Json => hours)),
  );
  const labelOf = ({ kind, id, version, from, to }: Json): string => {
    if (kind === '24x7') return '24×7';
    if (kind === 'weekdays') return s('terms.weekdays', { from: String(from), to: String(to) });
    const name = localName(calendars.find((one) => one.id === id) ?? {}, locale) ?? String(id);
    return `${name}${version === undefined ? '' : ` v${version}`}`;
  };
  const all: Json[] = [{ kind: '24x7' }, ...calendars.map(({ id }) => ({ kind: 'calendar', id })), ...used];
  return [...new Map(all.map((hours) => [hoursKey(hours), labelOf(hours)]))].map(([value, label]) => ({
    value,
    label,
  }));
};

/** What the fields of a contract's terms need. */
export const useTermsContext = (file: ContractFile) => {
  const context = useRegisterContext();
  const clocks = choicesOf(
    clockGoals.filter((goal) => clockNames.some((name) => name === goal)),
    useClockName(),
  );
  const modules = useEntries('modules').map(({ id, name }) => ({ value: id, label: name }));
  const [c, y] = [useMessages(contractTermsMessages), useMessages(yearMessages)];
  const kindName = (kind: ObligationKind): string => y(`kind.${kind}`);
  return {
    ...context,
    c,
    kindName,
    modules,
    clocks,
    sites: useDirectory().sites,
    hours: useHours(file),
    recipients: useRecipients(file),
  };
};
