/** Names the clauses and recipients in a contract's diff. */

import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { obligationKinds } from '@perennial/domain/contracts/obligation/rules';
import { stepAudiences } from '@perennial/domain/contracts/sla/policy/rules';
import { impacts, urgencies } from '@perennial/domain/desk/ticket/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { localName } from '@perennial/messages/format/name';
import { label, labelOrId } from '@perennial/messages/labels';
import { setupMessages } from '@perennial/messages/platform/setup';
import type { Locale } from '@perennial/messages/translate';
import { type CreditTrigger, triggerText } from '../contract-terms.ts';

export type Names = {
  locale: Locale;
  nameOf: (
    register: 'people' | 'groups' | 'modules' | 'sites',
    id: string,
    locale: Locale,
  ) => string | undefined;
  feeTerms?: readonly { id: string; name?: string; nameZh?: string }[];
  creditClauses?: readonly { id: string; on: CreditTrigger }[];
  calendars?: readonly { id: string; name?: string; nameZh?: string }[];
};

const clauses = [
  'title',
  'titleZh',
  'from',
  'to',
  'timeZone',
  'periods',
  'annualFee',
  'availability',
  'currency',
  'matrix',
  'levels',
  'phases',
  'target',
  'hours',
  'kind',
  'updateEvery',
  'autoCloseAfter',
  'reopenWithin',
  'approval',
  'classes',
  'types',
  'policy',
  'services',
  'included',
  'entitlement',
  'atZero',
  'rate',
  'credits',
  'caps',
  'month',
  'year',
  'amount',
  'counterparts',
  'vendor',
  'customer',
] as const;

const moreClauses = [
  'obligations',
  'owner',
  'escalateTo',
  'escalateAfterDays',
  'remindDaysBefore',
  'every',
  'dates',
  'recovery',
  'rpo',
  'rto',
  'changeNotice',
  'steps',
  'escalation',
  'feeAdjustment',
  'metric',
  'bands',
  'atLeast',
  'atMost',
  'feature',
  'regulation',
  'security',
  'emergency',
  'change',
  'acknowledgeWithin',
  'modules',
  'perOverrun',
  'alternative',
  'clock',
  'factors',
  'evening',
  'weekend',
  'holiday',
  'exempt',
  'note',
  'notices',
  'goal',
  'pausesOn',
  'startsOn',
  'warnAtPct',
  'name',
  'email',
  'phone',
  'sites',
  'instalments',
  'paymentSchedule',
  'tax',
  'paymentDays',
  'signaturesOnly',
  'unentered',
  'monthPercent',
  'yearPercent',
  'otherClauses',
  'text',
  'reminder',
] as const;

/** Path segments that add nothing to the label. */
const silent = ['clocks', 'clauses', 'on', 'schedule', 'terms'];

const segmentName = (
  { locale, nameOf, feeTerms = [] }: Names,
  key: string,
  top: string | undefined,
): string => {
  const among = <T extends string>(keys: readonly T[], parent = top): T | undefined =>
    parent === top ? keys.find((one) => one === key) : undefined;
  const service = among(serviceKeys, 'services');
  if (service) return label(locale, 'service', service);
  const impact = among(impacts, 'matrix');
  if (impact) return label(locale, 'impact', impact);
  const urgency = among(urgencies, 'matrix');
  if (urgency) return label(locale, 'urgency', urgency);
  const kind = among(obligationKinds, 'obligations');
  if (kind) return yearMessages(locale)(`kind.${kind}`);
  const more = among(moreClauses);
  if (more) return contractTermsMessages(locale)(more);
  const term = top === 'feeAdjustment' && feeTerms.find(({ id }) => id === key);
  if (term) return localName(term, locale) ?? key;
  const clause = among(clauses);
  if (clause) return setupMessages(locale)(`clause.${clause}`);
  if (top === 'counterparts') return nameOf('modules', key, locale) ?? key;
  return labelOrId(locale, top === 'notices' ? 'ticketEvent' : 'clock', key);
};

/** A credit clause is named after its trigger, and by its id only if that is unknown or not unique. */
const creditName = ({ locale, nameOf, creditClauses = [] }: Names, id: string): string => {
  const textOf = (on: CreditTrigger): string =>
    triggerText(on, locale, (module) => nameOf('modules', module, locale));
  const clause = creditClauses.find((one) => one.id === id);
  const byId = contractTermsMessages(locale)('credit.clause', { id });
  if (!clause) return byId;
  const text = textOf(clause.on);
  return creditClauses.some((one) => one.id !== id && textOf(one.on) === text) ? `${text} · ${byId}` : text;
};

/** `path` is a JSON pointer. */
export const clauseLabel = (names: Names, path: string): string => {
  const keys = path
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  const [top, part, id, ...rest] = keys;
  if (top === 'credits' && part === 'clauses' && id !== undefined) {
    const fields = rest
      .filter((key) => key !== 'on')
      .map((key) => segmentName(names, key === 'clocks' ? 'clock' : key, top));
    return [segmentName(names, top, top), creditName(names, id), ...fields].join(' › ');
  }
  return keys
    .filter((key, i) => !silent.includes(key) && (key !== 'levels' || i === 0 || i === keys.length - 1))
    .map((key) => segmentName(names, key, keys[0]))
    .join(' › ');
};

/** Of an escalation step, such as `lead` or `person:li-wei`. */
export const recipientName = ({ locale, nameOf }: Names, recipient: string): string => {
  const c = contractTermsMessages(locale);
  const audience = stepAudiences.find((one) => one === recipient);
  if (audience) return c(`to.${audience}`);
  const [, kind, id = recipient] = /^(\w+):(.*)$/.exec(recipient) ?? [];
  if (kind === 'role') return c('to.role', { name: labelOrId(locale, 'role', id) });
  if (kind === 'rota') return c('to.rota', { name: id });
  return nameOf(kind === 'group' ? 'groups' : 'people', id, locale) ?? id;
};
