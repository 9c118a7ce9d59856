/** A contract's statement of account for a period, or a submitted statement by its number. */

import { Badge, Button, Group, Select, Stack, Text } from '@mantine/core';
import { periodText } from '@perennial/compose/period';
import { periodDates } from '@perennial/domain/contracts/attainment/period';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import { addDays, later } from '@perennial/domain/time/dates';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { todayIn } from '@perennial/messages/format/time';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { type Answers, queries } from '../../../api/reporting.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Figures } from '../../../parts/figures.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Sections, Summary } from '../../../parts/printed.tsx';
import { reportPeriods } from '../../../parts/report-periods.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Acknowledgements, contractQuery } from '../../contracts/contract/index.ts';
import { Items } from './items.tsx';
import { MissingPayee } from './payee.tsx';
import { Payments } from './payments.tsx';
import { LatestStatement, SubmitStatement } from './submit.tsx';

const route = getRouteApi('/statements/$id');
const colors = { good: 'teal', bad: 'red', open: 'gray' };
const formats = { pdf: 'PDF', xlsx: 'Excel' };

const Statement = ({ loaded, query }: { loaded: Answers['reports']['statement']; query: string }) => {
  const [nameOf, locale] = [useNameOf(), useLocale()];
  const [a, { can, roles }, navigate] = [useMessages(accountMessages), useMe(), useNavigate()];
  const { contract: id, period, currency, otherCurrencies, approval, document } = loaded;
  const { status, title, figures, sections, proof, facts } = document;
  const { data: contract, error } = useQuery(contractQuery(id));
  const [hasNoSigner, setHasNoSigner] = useState(false);
  if (!contract) return error ? <Failed error={error} /> : <Loading />;
  const today = todayIn(contract.timeZone);
  // Payments go on after the term has ended.
  const periods = reportPeriods({ ...contract, to: later(contract.to, today) }, today);
  const yearOn = (day: string) => periodOn({ ...contract, periods: 'contract' }, 'year', day);
  const nextYear = yearOn(addDays(yearOn(today).to, 1));
  const labelOf = (name: string): string => {
    const [{ from, to }, text] = [periodDates(name), periodText(name, locale)];
    return to > today ? a(from > today ? 'billFor' : 'upToToday', { period: text }) : text;
  };
  const actions = (
    <>
      {Object.entries(formats).map(([format, name]) => (
        <Button
          key={format}
          component="a"
          href={`/exports/statement.${format}?${query}`}
          size="xs"
          variant="default"
          translate="no"
        >
          {name}
        </Button>
      ))}
      <ButtonLink to="/ledgers/$id" params={{ id: contract.customer }} size="xs" variant="default">
        {a('ledger')}
      </ButtonLink>
      {approval && can('approval.read') ? (
        <ButtonLink to="/approvals/$no" params={{ no: approval }} size="xs" variant="default">
          {a('openApproval')}
        </ButtonLink>
      ) : null}
      {can('statement.submit') ? <SubmitStatement loaded={loaded} onSent={setHasNoSigner} /> : null}
    </>
  );
  return (
    <Stack maw={1100}>
      <BackLink to="/contracts/$id" params={{ id }}>
        {nameOf('contracts', id)}
      </BackLink>
      <PageTitle title={a('title')} actions={actions}>
        <Badge variant="light" color={colors[status.tone ?? 'open']} translate="no">
          {status.text}
        </Badge>
      </PageTitle>
      <LatestStatement loaded={loaded} />
      <Group gap="xs">
        <Select
          size="xs"
          w={290}
          allowDeselect={false}
          aria-label={a('period')}
          value={period.name}
          data={[...new Set([...periods, nextYear.name, period.name])].map((value) => ({
            value,
            label: labelOf(value),
          }))}
          onChange={(next) =>
            void navigate({ to: '/statements/$id', params: { id }, search: { period: next ?? period.name } })
          }
        />
        {otherCurrencies?.map((other) => (
          <ButtonLink
            key={other.currency}
            to="/statements/$id"
            params={{ id }}
            search={{ period: period.name, currency: other.currency }}
            size="xs"
            variant="default"
          >
            {other.currency}
          </ButtonLink>
        ))}
        <Text size="sm" c="dimmed" translate="no">
          {[title, status.note].filter(Boolean).join(' · ')}
        </Text>
      </Group>
      {can('fee.read') ? <Acknowledgements id={id} /> : null}
      {hasNoSigner ? <Note>{a('noSigner')}</Note> : null}
      {can('credit.write') ? <MissingPayee /> : null}
      <Figures figures={figures.map(({ label, value }) => [label, value])} />
      <Summary summary={document.summary} />
      <Sections
        sections={[
          ...sections,
          { ...proof, appendix: true, blocks: [{ kind: 'facts', facts: [...facts, ...proof.facts] }] },
        ]}
      />
      {/* An auditor may not read other periods' payments. */}
      {roles.includes('auditor') ? null : (
        <Payments customer={contract.customer} billed={loaded.isAdvance ? id : undefined} />
      )}
      <Items id={id} currency={currency} taxMilliPct={contract.tax?.milliPct} />
    </Stack>
  );
};

export const StatementPage = () => {
  const [{ id }, { period, currency }, lang] = [route.useParams(), route.useSearch(), useLocale()];
  const key: Record<string, string> = /^ST-\d+$/.test(id)
    ? { no: id }
    : { contract: id, ...(period && { period }), ...(currency && { currency }) };
  const { data, error } = useQuery(
    queries.reports.statement.queryOptions({ ...key, lang }, { staleTime: 0 }),
  );
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return <Statement loaded={data} query={`${new URLSearchParams({ ...key, lang })}`} />;
};
