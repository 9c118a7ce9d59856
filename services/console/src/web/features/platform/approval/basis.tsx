/** What an approval signs: the risk class, reason and evidence of its subject. */

import { Alert, Anchor, Badge, Group, SimpleGrid, Stack, Text } from '@mantine/core';
import type { ApprovalDetail, UpgradeDetail } from '@perennial/client/client';
import { lossRecordType } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { Action } from '@perennial/domain/platform/access/matrix';
import type { ApprovalSubject } from '@perennial/domain/platform/approval/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ComponentType, Suspense } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { firstPage } from '../../../api/paging.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useNumber } from '../../../parts/number.ts';
import { Passage } from '../../../parts/passage.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { ChangeContent, changeQuery, RiskBadge } from '../../delivery/change/index.ts';
import {
  AcceptedRisks,
  Checks,
  ReconciliationTab,
  runQuery,
  useFindingTitle,
} from '../../delivery/migration/index.ts';
import {
  PlanWarnings,
  Steps,
  UpgradeRisks,
  upgradePlanQuery,
  upgradeQuery,
  waveQuery,
} from '../../delivery/upgrade/index.ts';
import { CheckList } from '../../prevention/check-set/index.ts';
import { RevisionBasis } from '../../quality/document/index.ts';

type Props = { approval: ApprovalDetail };

const Pending = ({ query: { error, refetch } }: { query: Pick<UseQueryResult, 'error' | 'refetch'> }) =>
  error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;

/** Shown outside the folded proof. The API's basis has this note if the subject has a newer version. */
export const Superseded = ({ approval: { basis } }: Props) => {
  const [note, locale] = [useMessages(deliveryMessages)('basis.superseded'), useLocale()];
  return basis?.[locale][0]?.lines[0] === note ? (
    <Alert color="orange" role="note">
      {note}
    </Alert>
  ) : null;
};

/** The reports that are signed, such as a reconciliation. Shown outside the folded proof. */
export const SignedReports = ({ approval: { basis } }: Props) => {
  const locale = useLocale();
  const reports = (basis?.[locale] ?? [])
    .flatMap(({ files = [] }) => files)
    .filter(({ path }) => path.startsWith('/exports/'));
  return reports.length === 0 ? null : (
    <Group>
      {reports.map(({ name, path }) => (
        <Anchor key={path} href={path} download>
          {name}
        </Anchor>
      ))}
    </Group>
  );
};

const OfCheckSet = ({ approval: { subject } }: Props) => <CheckList no={subject.id} />;

const OfChange = ({ approval: { subject } }: Props) => {
  const query = useQuery(changeQuery(subject.id));
  return query.data ? <ChangeContent change={query.data} /> : <Pending query={query} />;
};

const PlanOfUpgrade = ({ run }: { run: UpgradeDetail }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const [plan, rehearsal] = [useQuery(upgradePlanQuery(run.no)), useQuery(waveQuery(run.no, 0))];
  if (!plan.data) return <Pending query={plan} />;
  return (
    <>
      <Passage label={t('common.reason')}>{String(plan.data.plan.reason)}</Passage>
      <Passage label={d('change.impact')}>{String(plan.data.plan.impact)}</Passage>
      {rehearsal.error ? <Failed error={rehearsal.error} /> : null}
      {rehearsal.data?.items.map((site) => (
        <div key={site.site}>
          <Text size="xs" c="dimmed" fw={500}>
            {d('basis.rehearsalAt', { site: nameOf('sites', site.site) ?? site.site })}
          </Text>
          <Steps site={site} />
        </div>
      ))}
    </>
  );
};

const SitesOfUpgrade = ({ run: { no, sites } }: { run: UpgradeDetail }) => {
  const [t, nameOf] = [useT(), useNameOf()];
  const query = useQuery({
    queryKey: ['upgrade', no, 'sites'],
    queryFn: ({ signal }) =>
      api.get('/v1/upgrades/{no}/sites', { params: { no }, query: { limit: 50, ...firstPage }, signal }),
  });
  if (!query.data) return <Pending query={query} />;
  const names = query.data.items.filter(({ wave }) => wave > 0).map(({ site }) => nameOf('sites', site));
  const more =
    sites.total > names.length ? [t('planWarnings.more', { count: sites.total - names.length })] : [];
  return <Passage label={t('register.sites')}>{[...names, ...more].join(', ')}</Passage>;
};

const OfUpgrade = ({ approval: { subject } }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const query = useQuery(upgradeQuery(subject.id));
  const run = query.data;
  if (!run) return <Pending query={query} />;
  const { risk, release } = run;
  return (
    <>
      <SimpleGrid cols={2} spacing="sm">
        <Passage label={d('change.risk')}>
          <RiskBadge risk={risk} />
        </Passage>
        <Passage label={t('upgradeList.release')}>
          <SubjectLink type="release" id={`${release.product}@${release.version}`} />
        </Passage>
      </SimpleGrid>
      <SitesOfUpgrade run={run} />
      <PlanWarnings warnings={run.warnings} />
      <PlanOfUpgrade run={run} />
      <UpgradeRisks no={run.no} />
    </>
  );
};

const OfMigration = ({ approval: { subject, gate } }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, digits] = [useNameOf(), useNumber()];
  const explain = useExplain();
  const titleOf = useFindingTitle(subject.id);
  const query = useQuery(runQuery(subject.id));
  const run = query.data;
  if (!run) return <Pending query={query} />;
  const { site, tables, rehearsals, rollback, blockers } = run;
  const sum = (count: 'written' | 'quarantined'): string =>
    digits(tables.reduce((n, table) => n + table[count], 0));
  return (
    <>
      <SimpleGrid cols={2} spacing="sm">
        <Passage label={t('common.site')}>{nameOf('sites', site)}</Passage>
        <Passage label={d('basis.rows')}>
          {d('basis.rowCounts', {
            tables: tables.length,
            written: sum('written'),
            quarantined: sum('quarantined'),
          })}
        </Passage>
      </SimpleGrid>
      {gate === 'rollback-late' && rollback ? (
        <Passage label={t('common.reason')}>{rollback.reason}</Passage>
      ) : null}
      {blockers.length === 0 ? null : (
        <Passage label={d('basis.blockers')}>
          {blockers
            .map(({ table, finding, reason }) =>
              [table, titleOf(finding), explain(reason)].filter(Boolean).join(' · '),
            )
            .join('\n')}
        </Passage>
      )}
      <Passage label={d('basis.rehearsals')}>
        {rehearsals.length === 0 ? d('basis.noRehearsal') : null}
        {rehearsals.map(({ number, rows, verdict }) => (
          <Group key={number} gap="xs">
            {verdict
              ? d('basis.rehearsal', { number, rows: digits(rows) })
              : d('basis.rehearsalUnfinished', { number })}
            {verdict ? (
              <Badge size="sm" variant="light" color={verdict === 'passed' ? 'teal' : 'red'}>
                {t(`verdict.${verdict}`)}
              </Badge>
            ) : null}
          </Group>
        ))}
      </Passage>
      <AcceptedRisks run={run} />
      {gate === 'rollback-late' ? null : <ReconciliationTab no={run.no} />}
      {gate === 'load' ? null : <Checks no={run.no} />}
    </>
  );
};

const OfTicket = ({ approval: { subject, gate, record } }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const query = useQuery({
    queryKey: ['approvals', 'ticket', subject.id],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}', { params: { no: subject.id }, signal }),
  });
  if (!query.data) return <Pending query={query} />;
  const { level, description, fix, class: category } = query.data;
  if (gate === 'fix' && fix?.attempt !== record.version) return null;
  const { step, instructions = step } = fix?.rollback ?? {};
  return (
    <>
      <Passage label={t('common.level')}>
        {[level, category && t(`category.${category}`)].filter(Boolean).join(' · ')}
      </Passage>
      <Passage label={d('basis.problem')}>{description}</Passage>
      {fix ? <Passage label={d('basis.fix')}>{fix.summary}</Passage> : null}
      {fix ? (
        <Passage label={d('change.rollbackPlan')}>{instructions ?? d('basis.noRollback')}</Passage>
      ) : null}
    </>
  );
};

const OfRevision = ({ approval: { no, subject, record } }: Props) => (
  <Suspense fallback={<Loading />}>
    <RevisionBasis no={subject.id} number={record.version} approval={no} />
  </Suspense>
);

const ApiBasis = ({ approval: { basis } }: Props) => {
  const locale = useLocale();
  return basis?.[locale].map(({ label, lines }) => (
    <Passage key={label} label={label}>
      {lines.join('\n')}
    </Passage>
  ));
};

type View = [needs: Action, content: ComponentType<Props>];

/** Any other subject shows the API's `basis`, which is absent if the user may not read the subject. */
const views: Record<string, View> = {
  revision: ['document.read', OfRevision],
  checkset: ['check-set.read', OfCheckSet],
  change: ['change.read', OfChange],
  upgrade: ['upgrade.read', OfUpgrade],
  migration: ['migration.read', OfMigration],
  ticket: ['ticket.read', OfTicket],
} satisfies Partial<Record<ApprovalSubject, View>>;

export const Basis = ({ approval }: Props) => {
  const d = useMessages(deliveryMessages);
  const { can } = useMe();
  const [needs, Content = ApiBasis] = views[approval.subject.type] ?? [];
  // Its statement lists the whole loss.
  if (approval.record.type === lossRecordType) return null;
  if (needs ? !can(needs) : !approval.basis) return null;
  return (
    <Section title={d('basis.title')}>
      <Stack gap="sm">
        <Content approval={approval} />
      </Stack>
    </Section>
  );
};
