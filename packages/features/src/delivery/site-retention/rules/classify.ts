/** Decides what a site keeps. The first reason that applies is the one that is shown. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Site } from '@perennial/domain/customers/register/schema';
import { copyLocation } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import { losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import { holdsSite, type SiteUpgrade, writtenSince } from '@perennial/domain/delivery/upgrade/site/rules';
import { openHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { isCopy, type Leftover, type LeftoverState, type RetainedItem } from '../rules.ts';
import { rollbacksOf } from './leftovers.ts';

/** `isOpen`: the whole upgrade, which may still retry or roll back this site. */
export type PastUpgrade = { record: SiteUpgrade; product: string; isOpen: boolean; leftovers: Leftover[] };

type Facts = { site: Site; history: readonly PastUpgrade[]; isOnHold: boolean; now: number };

const successorsOf = ({ history }: Facts, { record, product }: PastUpgrade): number =>
  history.filter(
    (one) =>
      one.product === product &&
      one.record.outcome === 'done' &&
      writtenSince(one.record) > writtenSince(record),
  ).length;

const isUnresolved = (facts: Facts, past: PastUpgrade): boolean => {
  const { outcome, begun, rollback, heldRollback } = past.record;
  if (past.isOpen || heldRollback || openHold(past.record)) return true;
  if (outcome === 'skipped') return begun.length > 0;
  if (outcome === 'rolled-back') return rollback?.verdict !== 'passed' && successorsOf(facts, past) === 0;
  return outcome !== 'done';
};

const isReversible = (facts: Facts, past: PastUpgrade, { kind }: Leftover): boolean => {
  const { retention, installed = [] } = facts.site;
  if (past.record.outcome !== 'done' || kind === 'safetyCopy') return false;
  // The oldest rollback returns to the version before it, which may run from its artifacts.
  const count = (retention?.upgrades ?? 1) + (kind === 'artifacts' ? 1 : 0);
  return (
    successorsOf(facts, past) < count ||
    installed.some(({ product, version }) => product === past.product && version === past.record.to)
  );
};

const isBuiltIn = ({ id }: Site, { upgrade, location }: Leftover): boolean =>
  copyLocation.test(location) &&
  location.replace(/(safety-copy\/)?[^/]+$/, '').endsWith(`/${id}/${upgrade}/`);

const hasNewestBackup = ({ site, history }: Facts, { upgrade }: Leftover): boolean =>
  history
    .flatMap(({ leftovers }) => leftovers)
    .filter((one) => one.kind === 'backup' && isBuiltIn(site, one))
    .toSorted((a, b) => b.madeAt - a.madeAt)[0]?.upgrade === upgrade;

/** Only a rehearsal shows that the site was not in production at the time. */
const mayHoldWrites = ({ staging }: Site, record: SiteUpgrade): boolean =>
  !staging || record.wave !== 0 || rollbacksOf(record).some(({ loss }) => loss && losesData(loss));

const classifyOne = (facts: Facts, past: PastUpgrade, item: Leftover): RetainedItem => {
  const { site, history, isOnHold, now } = facts;
  const as = (state: LeftoverState): RetainedItem => ({ ...item, state });
  if (past.record.customer !== site.customer || (isCopy(item) && !isBuiltIn(site, item)))
    return as('unmanaged');
  if (!site.retention) return as('off');
  if (isOnHold) return as('legalHold');
  // Upgrades with the same plan share their artifacts.
  const users =
    item.kind === 'artifacts' ? history.filter(({ record }) => record.planHash === item.planHash) : [past];
  if (users.some((one) => isUnresolved(facts, one))) return as('unresolved');
  if (users.some((one) => isReversible(facts, one, item))) return as('reversible');
  if (item.kind === 'backup' && hasNewestBackup(facts, item)) return as('newest');
  const until = Math.max(...users.map(({ record }) => record.updatedAt)) + site.retention.days * dayMs;
  if (now < until) return { ...as('recent'), until };
  if (history.some(({ record }) => holdsSite(record))) return as('unresolved');
  return as(item.kind === 'safetyCopy' && mayHoldWrites(site, past.record) ? 'needsConsent' : 'due');
};

export const classify = (facts: Facts): RetainedItem[] =>
  facts.history.flatMap((past) => past.leftovers.map((item) => classifyOne(facts, past, item)));
