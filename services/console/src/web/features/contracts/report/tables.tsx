/** The report's tables of SLA attainment, breaches, incidents and channels. */

import { Progress } from '@mantine/core';
import { ticketFigureText } from '@perennial/compose/coverage';
import { noneText } from '@perennial/compose/unmeasured';
import { levelsWithNothingDue } from '@perennial/domain/contracts/attainment/idle-levels';
import type { Share } from '@perennial/domain/contracts/metrics/rules';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { useClockName, useLocale, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Instant } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { useNumber } from '../../../parts/number.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { percent, useReportT } from './format.ts';
import { earlierQuery, type Quarterly } from './queries.ts';
import { TrendMark } from './trend.tsx';

type Report = Quarterly['report'];
export const Attainment = ({ report: { attainment, contract, period, unmeasured } }: { report: Report }) => {
  const locale = useLocale();
  const none = noneText(unmeasured, locale);
  const [previous] = useQuery(earlierQuery({ contract: contract.id, period: period.name })).data ?? [];
  const compared = (row: Report['attainment'][number]) => {
    const isSame = ({ level, kind, clock }: typeof row): boolean =>
      level === row.level && kind === row.kind && clock === row.clock;
    const before = previous?.attainment.find(isSame)?.pct ?? null;
    const metric = 'sla-attainment';
    return before === null ? (
      '–'
    ) : (
      <span key="previous" data-whole>
        {percent(before)}{' '}
        <TrendMark
          now={{ metric, value: row.pct, coverage: unmeasured?.coverage }}
          before={{ metric, value: before }}
        />
      </span>
    );
  };
  const tReport = useReportT();
  const clockName = useClockName();
  const count = useNumber();
  return (
    <Section title={tReport('attainment')}>
      <Rows
        headings={(['level', 'slaTarget', 'due', 'met', 'breached', 'rate', 'previous'] as const).map(
          (code) => tReport(code),
        )}
        none={none ?? tReport('noTargets')}
        rows={[
          ...attainment.map((row) => ({
            key: `${row.level} ${row.kind} ${row.clock}`,
            cells: [
              <LevelBadge key="level" level={row.level} />,
              clockName(row.clock),
              ...[row.due, row.met, row.breached].map(count),
              row.pct === null
                ? tReport('noData')
                : ticketFigureText(
                    percent(row.pct),
                    { value: row.pct, coverage: unmeasured?.coverage },
                    'percent',
                    locale,
                  ),
              compared(row),
            ],
          })),
          ...levelsWithNothingDue(attainment).map((level) => ({
            key: level,
            cells: [
              <LevelBadge key="level" level={level} />,
              none ?? tReport('nothingDue'),
              '0',
              '0',
              '0',
              '–',
              '–',
            ],
          })),
        ]}
      />
    </Section>
  );
};

export const Breaches = ({ report: { breaches, unmeasured } }: { report: Report }) => {
  const none = noneText(unmeasured, useLocale());
  const tReport = useReportT();
  const clockName = useClockName();
  const duration = useDuration();
  return (
    <Section title={tReport('breaches')}>
      <Rows
        headings={(['ticket', 'level', 'slaTarget', 'dueAt', 'overrun'] as const).map((code) =>
          tReport(code),
        )}
        none={none ?? tReport('noBreaches')}
        rows={breaches.map(({ ticket, level, clock, dueAt, overrunMs }) => ({
          key: `${ticket} ${clock} ${dueAt}`,
          cells: [
            <SubjectLink key="ticket" type="ticket" id={ticket} />,
            <LevelBadge key="level" level={level} />,
            clockName(clock),
            dueAt === null ? '–' : <Instant key="due" at={new Date(dueAt).toISOString()} />,
            duration(overrunMs),
          ],
        }))}
      />
    </Section>
  );
};

const Pareto = ({
  title,
  shares,
  none,
}: {
  title: string;
  none?: string | undefined;
  shares: { name: string; share: Share }[];
}) => {
  const tReport = useReportT();
  const count = useNumber();
  return (
    <Rows
      headings={[title, tReport('count'), tReport('share'), tReport('cumulative')]}
      none={none ?? tReport('noFaults')}
      rows={shares.map(({ name, share }) => ({
        key: share.key,
        cells: [
          name,
          count(share.count),
          <Progress key="bar" value={share.pct} aria-label={`${name}: ${percent(share.pct)}`} />,
          percent(share.upTo),
        ],
      }))}
    />
  );
};

export const Channels = ({ report: { byChannel } }: { report: Report }) => {
  const [t, tReport] = [useT(), useReportT()];
  return byChannel ? (
    <Section title={tReport('channels')}>
      <Pareto
        title={tReport('channel')}
        shares={byChannel.map((share) => ({ name: t(`channel.${share.key}`), share }))}
      />
    </Section>
  ) : null;
};

export const Faults = ({ report: { faults, unmeasured } }: { report: Report }) => {
  const none = noneText(unmeasured, useLocale());
  const tReport = useReportT();
  const nameOf = useNameOf();
  const t = useT();
  return (
    <Section title={tReport('faults')}>
      <Pareto
        title={tReport('byClass')}
        none={none}
        shares={faults.byClass.map((share) => ({
          name: t(`category.${share.key}`),
          share,
        }))}
      />
      {faults.byModule.length === 0 ? null : (
        <Pareto
          title={tReport('byModule')}
          shares={faults.byModule.map((share) => ({
            name: nameOf('modules', share.key) ?? share.key,
            share,
          }))}
        />
      )}
    </Section>
  );
};
