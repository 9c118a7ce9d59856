/** Checks the schedule against maintenance windows, freezes and notice periods. */

import { msg } from '@perennial/messages/message';
import { minuteMs } from '../../../contracts/calendar/dates.ts';
import { isoIn } from '../../../contracts/calendar/iso.ts';
import { frozenSpans } from '../../freeze/frozen.ts';
import type { Freeze } from '../../freeze/rules.ts';
import { nextWindow } from '../../freeze/windows.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';
import { placeOf } from './sites.ts';

const startOf = ({ startAt }: ValidPlanFields): number | undefined =>
  startAt === undefined ? undefined : Date.parse(startAt);

const passes = ({ risk, approvals }: ValidPlanFields): boolean =>
  risk === 'emergency' && approvals?.passFreeze !== undefined;

const freezeFinding = (
  { id, schedule }: KnownSite,
  freeze: Freeze,
  frozenUntil: number,
  next: number | undefined,
): PlanFinding => {
  const iso = isoIn(schedule.windows.timeZone);
  return error(
    '/startAt',
    'freeze',
    msg('rollout.frozen', {
      id,
      name: msg('rollout.freezeName', { en: freeze.name.en, zh: freeze.name.zh }),
      until: iso(frozenUntil),
    }),
    next === undefined ? msg('remedy.afterFreeze') : msg('remedy.startLater', { time: iso(next) }),
  );
};

/** Without `startAt`, a plan waits for the next window. An explicit start must not be in a freeze. */
const ofSite = (plan: ValidPlanFields, site: KnownSite, facts: UpgradeFacts): PlanFinding[] => {
  const { id, schedule } = site;
  const path = placeOf(plan, id);
  const { weekly, extra } = schedule.windows;
  if (weekly.length + extra.length === 0)
    return [error(path, 'window', msg('rollout.noWindows', { id }), msg('remedy.enterWindows'))];
  const emergency = passes(plan);
  const startAt = startOf(plan);
  const from = Math.max(facts.now, startAt ?? facts.now);
  const needMs = facts.rehearsedMs ?? 1;
  const next = nextWindow(schedule, from, needMs, { emergency });
  const freezes = schedule.freezes.filter((freeze) => !(emergency && freeze.emergency));
  const holding = startAt === undefined ? [] : frozenSpans({ ...schedule, freezes }, from, from + 1);
  const frozen = holding.flatMap((span) => {
    const freeze = freezes.find((one) => one.id === span.freeze);
    return freeze ? [freezeFinding(site, freeze, span.to, next?.from)] : [];
  });
  if (next) return frozen;
  const minutes = Math.ceil(needMs / minuteMs);
  return [
    ...frozen,
    error(path, 'window', msg('rollout.windowsTooShort', { id, minutes }), msg('remedy.longerWindow')),
  ];
};

/** Warns in advance that a freeze will delay an emergency change. */
const emergencyFindings = (
  plan: ValidPlanFields,
  { now }: UpgradeFacts,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  if (plan.risk !== 'emergency' || passes(plan)) return [];
  const held = chosen.find(({ schedule }) => {
    const freezes = schedule.freezes.filter(({ emergency }) => emergency);
    return frozenSpans({ ...schedule, freezes }, now, now + 1).length > 0;
  });
  if (!held) return [];
  return [
    warning(
      '/approvals/passFreeze',
      'freeze',
      msg('rollout.emergencyWaits', { id: held.id }),
      msg('remedy.passFreeze'),
    ),
  ];
};

const noticeFindings = (
  plan: ValidPlanFields,
  { noticeUntil }: UpgradeFacts,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  const startAt = startOf(plan);
  if (startAt === undefined) return [];
  return [...new Set(chosen.map(({ customer }) => customer))].flatMap((customer) => {
    const until = noticeUntil[customer];
    if (until !== undefined && until <= startAt) return [];
    const zone = chosen.find((site) => site.customer === customer)?.schedule.windows.timeZone ?? 'UTC';
    const date = until === undefined ? undefined : isoIn(zone)(until);
    return [
      error(
        '/startAt',
        'notice',
        date === undefined
          ? msg('rollout.noticeUnknown', { customer })
          : msg('rollout.noticeEnds', { customer, date }),
        date === undefined ? msg('remedy.giveNotice') : msg('remedy.startLater', { time: date }),
      ),
    ];
  });
};

export const timeFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  chosen: readonly KnownSite[],
): PlanFinding[] => [
  ...chosen.flatMap((site) => ofSite(plan, site, facts)),
  ...emergencyFindings(plan, facts, chosen),
  ...noticeFindings(plan, facts, chosen),
];
