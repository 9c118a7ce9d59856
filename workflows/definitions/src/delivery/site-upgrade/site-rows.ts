/** Offline, blocked and waiting sites in the details of Temporal UI. */

import { siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import type { DetailsWriter, Row } from '../../platform/flow/details.ts';
import { actionName } from './action-name.ts';
import type { BlockedSite, OfflineSite, SiteTask } from './contract.ts';

const whoMustAct = ({ t }: DetailsWriter, { needs }: BlockedSite): string =>
  ({
    'engineer': t('须由工程师处理', 'an engineer must act'),
    'engineer-or-lead': t(
      '须由工程师处理，或由组长、质量负责人接受该问题',
      'an engineer must act, or a lead or QA accept the finding',
    ),
    'signatures': t('须由组长和客户负责人签署', 'a lead and the customer’s owner must sign'),
  })[needs];

/** A finding is kept in English, so the Chinese text gives only its kind. */
const causeText = ({ t, name }: DetailsWriter, { cause, kind, stage, needs }: BlockedSite): string => {
  if (needs === 'signatures') return t('回退会丢弃用户写入的数据', cause);
  const during = stage === undefined ? '' : `${name('siteStage', stage)}阶段`;
  const kinds = { step: '未通过', unreachable: '站点失联', overdue: '已超过预告的停机时长' };
  return t(kind === undefined ? '原因见控制台' : `${during}${kinds[kind]}`, cause);
};

/** `dueAt` applies to sites whose users are online. An offline site has its own clock. */
export const blockedRows = (w: DetailsWriter, sites: readonly BlockedSite[], dueAt?: number): Row[] =>
  sites.map((blocked) => {
    const { t, time } = w;
    const { rollsBackAt, downSince } = blocked;
    const site = siteLabel(blocked);
    const byWhen = rollsBackAt
      ? t(`${time(rollsBackAt)} 后自动回退`, `rolled back at ${time(rollsBackAt)} otherwise`)
      : downSince === undefined && dueAt !== undefined && `${t('截止', 'due')} ${time(dueAt)}`;
    return [
      t(`${site} 受阻`, `${site} is blocked`),
      w.sentences([whoMustAct(w, blocked), ...(byWhen ? [byWhen] : []), causeText(w, blocked)]),
      true,
    ];
  });

/** The earliest deadline first. */
export const taskRows = (w: DetailsWriter, tasks: readonly SiteTask[], display: Display): Row[] =>
  tasks
    .toSorted((a, b) => a.dueAt - b.dueAt)
    .map((task) =>
      w.task(
        w.t(`${siteLabel(task)} 等待人工操作`, `${siteLabel(task)} waits for a person`),
        w.labelled(w.name('role', task.role), actionName(task.action, display)),
        task.dueAt,
      ),
    );

/** The longest downtime first. A site of an earlier release reports its downtime only while it is blocked. */
export const offlineAmong = (
  offline: readonly OfflineSite[],
  blocked: readonly BlockedSite[],
): OfflineSite[] =>
  [
    ...offline,
    ...blocked.flatMap(({ site, downSince: since }) =>
      since === undefined || offline.some((one) => one.site === site) ? [] : { site, since },
    ),
  ].sort((a, b) => a.since - b.since);

const downtimeText = ({ t, time, list }: DetailsWriter, { since, dueAt }: OfflineSite): string =>
  list([
    t(`自 ${time(since)} 起`, `since ${time(since)}`),
    dueAt !== undefined && t(`应于 ${time(dueAt)} 前恢复`, `due back by ${time(dueAt)}`),
  ]);

const maxOfflineRows = 3;

export const offlineRows = (w: DetailsWriter, sites: readonly OfflineSite[]): Row[] => {
  const { t } = w;
  if (sites.length === 0) return [[t('停机站点', 'Offline'), t('无', 'no site')]];
  const others = sites.slice(maxOfflineRows).map(siteLabel);
  return [
    ...sites
      .slice(0, maxOfflineRows)
      .map(
        (one): Row => [
          t(`${siteLabel(one)} 停机中`, `${siteLabel(one)} is offline`),
          downtimeText(w, one),
          true,
        ],
      ),
    [t(`另有 ${others.length} 个停机`, `${others.length} more offline`), w.list(others), true],
  ];
};
