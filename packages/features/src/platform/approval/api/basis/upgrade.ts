import { lossRecordType } from '@perennial/domain/delivery/upgrade/loss/rules';
import { stepTitles } from '@perennial/domain/delivery/upgrade/manual/describe';
import { asRehearsed } from '@perennial/domain/delivery/upgrade/site/rules';
import { capped, fact, maxLines, superseded, timeText } from '@perennial/feature-kit/gate/facts';
import { explain } from '@perennial/messages/delivery/explain';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { localizeFindings } from '@perennial/messages/findings';
import { label } from '@perennial/messages/labels';
import { evidenceIn, type Text } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { registeredName } from '@perennial/store/customers/register/name';
import { acceptedRisks } from '@perennial/store/delivery/upgrade/accepted-risks';
import { everyItem } from '@perennial/store/every-item';
import type { Describe } from '../../../../gate.ts';
import { nameOf } from '../../../people/actions/name-of.ts';

export const describeUpgrade: Describe = async (store, scope, { no, subject, record }) => {
  // Its statement lists the whole loss.
  if (record.type === lossRecordType) return undefined;
  const run = await store.upgrades.get(scope, subject.id);
  const stored = run && (await store.upgrades.plan(run.tenant, run.planHash));
  if (!run || !stored) return undefined;
  const { risk, release, approvals, planHash } = run;
  const { reason, impact, recipe } = stored.plan;
  const warnings = (await store.upgrades.warnings(run)).find((one) => one.planHash === planHash);
  const sites = await everyItem((page) => store.siteUpgrades.list(scope, run.no, page));
  const live = sites.filter(({ wave }) => wave > 0);
  const names = await Promise.all(
    live.slice(0, maxLines).map(({ site }) => registeredName(store, scope, 'sites', site)),
  );
  const rehearsals = await Promise.all(
    sites
      .filter(({ wave }) => wave === 0)
      .map(asRehearsed)
      .map(async (one) => ({ ...one, site: await registeredName(store, scope, 'sites', one.site) })),
  );
  const risks = await Promise.all(
    (await acceptedRisks(store, run, sites)).map(async (one) => ({
      ...one,
      site: one.site && (await registeredName(store, scope, 'sites', one.site)),
      name: await nameOf(store, scope, one.by),
    })),
  );
  const { items: protocols } = await store.revalidations.list(scope, { upgrade: run.no, limit: maxLines });
  return (d, locale) => {
    const files = protocols.map((one) => ({
      name: `${one.no} ${one.siteName}`,
      path: `/exports/revalidation.pdf?${new URLSearchParams({ no: one.no, lang: locale })}`,
    }));
    const titles = stepTitles(stored.plan, locale);
    const inWords = (text: Text): string => explain(d, findingIn(locale, text, 'console'), titles);
    const warned = localizeFindings(warnings?.items ?? [], locale, 'console');
    return [
      ...(approvals.some((one) => one.no === no && one.planHash !== planHash) ? superseded(d) : []),
      ...fact(d('change.risk'), label(locale, 'riskClass', risk)),
      ...fact(d('basis.release'), `${release.product}@${release.version}`),
      ...fact(d('basis.sites'), capped(d, names, live.length).join(', ')),
      ...fact(
        d('basis.warnings'),
        ...capped(
          d,
          warned.map(({ message, remedy }) => `${message} ${remedy}`),
          warnings?.total,
        ),
      ),
      ...(files.length > 0 ? [{ label: d('basis.protocols'), lines: [], files }] : []),
      ...fact(d('basis.reason'), reason),
      ...fact(d('change.impact'), impact),
      ...rehearsals.flatMap(({ site, steps: done }) =>
        fact(
          d('basis.rehearsalAt', { site }),
          ...done.map(({ id, stage, verdict, ...step }) =>
            [
              label(locale, 'siteStage', stage),
              id === recipe.stop?.id && stage === 'verify'
                ? manualStepMessages(locale)('undo.stop')
                : (titles.get(id) ?? id),
              step.warning ? d('site.warning') : label(locale, 'verdict', verdict),
              inWords(evidenceIn(step)),
            ]
              .filter(Boolean)
              .join(' · '),
          ),
        ),
      ),
      ...risks.flatMap(({ site, finding, evidence, name, at, reason: why }) =>
        fact(
          d('risk.title'),
          [site, titles.get(finding) ?? finding].filter(Boolean).join(' · '),
          inWords({ message: evidence }),
          d('risk.acceptedBecause', { name, time: timeText(at), reason: why }),
        ),
      ),
    ];
  };
};
