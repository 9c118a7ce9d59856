import { Badge, Button, Grid, Stack } from '@mantine/core';
import type { Site } from '@perennial/domain/customers/register/schema';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { PathLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SiteCard, useStatus } from '../../prevention/monitor/index.ts';
import { RevalidationsOf, ValidatedAt } from '../../quality/revalidation/index.ts';
import { Readiness } from '../readiness/index.ts';
import { EditRow, fetchRow, sites, useRegisterContext } from '../register/index.ts';
import { useOverview, useVersionOf, workFor } from './queries.ts';
import { RetentionSection } from './site-retention.tsx';
import { SurveySection } from './site-survey.tsx';
import { OpenWork, StartWork, Timeline } from './work.tsx';

const { useParams } = getRouteApi('/sites/$id');

const Details = ({ site }: { site: Site }) => {
  const s = useMessages(customerMessages);
  const versionOf = useVersionOf();
  const nameOf = useNameOf();
  const editor = sites(useRegisterContext());
  const edit = useMe().can('register.write') && <EditRow editor={editor} row={site} name={site.name} />;
  return (
    <Section title={s('details')} actions={edit}>
      <div translate="no">
        <Facts
          rows={[
            [s('version'), versionOf(site) ?? s('noVersion')],
            [s('database'), site.database],
            [s('url'), site.url],
            [s('modules'), site.modules.map((id) => nameOf('modules', id)).join(' · ')],
            [s('manager'), nameOf('people', site.accountManager)],
          ]}
        />
      </div>
    </Section>
  );
};

const Content = ({ site }: { site: Site }) => {
  const s = useMessages(customerMessages);
  const { can } = useMe();
  const { id, name, customer, staging } = site;
  const { data, error } = useOverview(customer, id);
  const status = useStatus(id);
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack>
      <BackLink to="/customers/$id" params={{ id: customer }} translate="no">
        {data.name}
      </BackLink>
      <PageTitle
        own
        title={name}
        actions={
          <>
            {can('register.write') ? (
              <Button component={PathLink} path={`/sites/${id}/connect`} size="xs" variant="default">
                {s('connect')}
              </Button>
            ) : null}
            <StartWork {...workFor(data)} site={id} />
          </>
        }
      >
        {staging ? <Badge variant="default">{s('staging')}</Badge> : null}
        <ValidatedAt site={id} />
      </PageTitle>
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>
            <OpenWork customer={customer} site={id} />
            <Readiness customer={customer} site={id} />
            {can('site.survey') && (site.target ?? site.connection) ? <SurveySection site={site} /> : null}
            {can('site.retention') && site.target ? <RetentionSection id={site.id} /> : null}
            <RevalidationsOf site={id} />
            <Timeline entries={data.timeline} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Stack>
            <Details site={site} />
            {status.error ? <Failed error={status.error} /> : null}
            {status.data?.items.map((one) => (
              <SiteCard key={one.site} status={one} />
            ))}
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};

export const SitePage = () => {
  const { id } = useParams();
  const { data, error } = useQuery({
    queryKey: ['register', 'sites', id],
    queryFn: () => fetchRow('sites', id),
    staleTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return <Content site={data} />;
};
