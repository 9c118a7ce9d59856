/** What is still to be set up, each with a link to its form. */
import { Alert, Anchor, Button, Group, Stack, Text } from '@mantine/core';
import type { Readiness as Result } from '@perennial/client/client';
import type { Gap, Service } from '@perennial/features/customers/readiness/rules';
import { readinessMessages } from '@perennial/messages/customers/readiness';
import { listText } from '@perennial/messages/format/name';
import { queryOptions, useQueries, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { type Decoration, linesOf, type Values } from '../../../parts/form/fields.ts';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { formFor } from './links.ts';

const shownAtFirst = 6;

const readinessQuery = (of: 'customers' | 'sites', id: string) =>
  queryOptions({
    queryKey: ['readiness', of, id],
    queryFn: ({ signal }) => api.get(`/v1/${of}/{id}/readiness`, { params: { id }, signal }),
    staleTime: 0,
  });

const gapKey = ({ need, site, role }: Gap): string => `${need} ${site} ${role}`;

type LineProps = { gap: Gap; of: Result; namesSite: boolean; note?: string };

const GapLine = ({ gap, of, namesSite, note }: LineProps) => {
  const [t, r, nameOf, { can }] = [useT(), useMessages(readinessMessages), useNameOf(), useMe()];
  const { needs, to, search } = formFor(gap, of);
  const text = r(`need.${gap.need}`, { role: gap.role ? t(`role.${gap.role}`) : '' });
  const site = namesSite && nameOf('sites', gap.site);
  return (
    <Group justify="space-between" align="flex-start" gap="xs">
      <div style={{ flex: '1 1 160px' }}>
        <Text size="sm">{site ? r('atSite', { site, text }) : text}</Text>
        {note ? (
          <Text size="xs" c="dimmed">
            {note}
          </Text>
        ) : null}
      </div>
      {can(needs) ? (
        <Anchor size="sm" renderRoot={(props) => <Link {...props} to={to} search={search} />}>
          {r(`do.${gap.need}`)}
        </Anchor>
      ) : (
        <Text size="sm" c="dimmed">
          {r(needs === 'person.manage' ? 'byAdministrator' : 'byLead')}
        </Text>
      )}
    </Group>
  );
};

/** A card for a customer's page, or with `site` for a site's. */
export const Readiness = ({ customer, site }: { customer: string; site?: string }) => {
  const [r, locale] = [useMessages(readinessMessages), useLocale()];
  const enabled = useMe().can('register.read');
  const { data, error } = useQuery({
    ...readinessQuery(site ? 'sites' : 'customers', site ?? customer),
    enabled,
  });
  const [limit, setLimit] = useState(shownAtFirst);
  if (!enabled) return null;
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { services, gaps } = data;
  const ready = services.filter((service) => gaps.every((gap) => !gap.services.includes(service)));
  const names = (some: Service[]): string =>
    listText(
      some.map((one) => r(`service.${one}`)),
      locale,
    );
  return (
    <Section
      title={r('title')}
      actions={
        <Text size="xs" c="dimmed">
          {r('count', { ready: ready.length, all: services.length })}
        </Text>
      }
    >
      {gaps.slice(0, limit).map((gap) => (
        <GapLine
          key={gapKey(gap)}
          gap={gap}
          of={data}
          namesSite={!site}
          note={r('affects', { services: names(gap.services) })}
        />
      ))}
      {gaps.length > limit ? (
        <Button size="xs" variant="default" w="fit-content" onClick={() => setLimit(gaps.length)}>
          {r('more', { n: gaps.length - limit })}
        </Button>
      ) : null}
      {ready.length > 0 ? (
        <Text size="xs" c="dimmed">
          {r('complete', { services: names(ready) })}
        </Text>
      ) : null}
    </Section>
  );
};

/** What one service lacks at these sites. Shows nothing if they are set up. */
export const Prerequisites = ({ service, sites }: { service: Service; sites: readonly string[] }) => {
  const r = useMessages(readinessMessages);
  const enabled = useMe().can('register.read');
  const results = useQueries({ queries: sites.map((id) => ({ ...readinessQuery('sites', id), enabled })) });
  const error = results.find((one) => one.error)?.error;
  if (error) return <Failed error={error} />;
  const lines = new Map(
    results
      .flatMap(({ data }) => data ?? [])
      .flatMap((of) =>
        of.gaps
          .filter((gap) => gap.services.includes(service))
          .map((gap) => [gapKey(gap), { gap, of }] as const),
      ),
  );
  if (lines.size === 0) return null;
  return (
    <Alert variant="default" role="note" title={r('before')} py="xs">
      <Stack gap={6}>
        {[...lines].map(([key, line]) => (
          <GapLine key={key} {...line} namesSite />
        ))}
      </Stack>
    </Alert>
  );
};

/** Lists the prerequisites in a form, for the sites that are chosen there. */
export const prerequisitesField = (
  service: Service,
  sitesOf = ({ site }: Values): string[] => linesOf(site),
): Decoration => ({
  kind: 'slot',
  name: 'prerequisites',
  label: '',
  render: (values) => <Prerequisites service={service} sites={sitesOf(values)} />,
});
