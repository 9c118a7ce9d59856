import { Grid, Stack, Text } from '@mantine/core';
import type { CustomerOverview } from '@perennial/client/client';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { PrefillContext } from '../../../parts/form/start.ts';
import { TextLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Readiness } from '../readiness/index.ts';
import { AddRow, sites as siteEditor, useRegisterContext } from '../register/index.ts';
import { CustomerLoss } from '../renewal/index.ts';
import { Contracts } from './contracts.tsx';
import { GradeBadge, HealthFigures } from './health.tsx';
import { HeldNotice } from './held.tsx';
import { People } from './people.tsx';
import { useOverview, useVersionOf, workFor } from './queries.ts';
import { OpenWork, StartWork, Timeline } from './work.tsx';

const { useParams } = getRouteApi('/customers/$id');

const quiet = { size: 'compact-xs', variant: 'subtle' };

const Sites = ({ sites }: CustomerOverview) => {
  const s = useMessages(customerMessages);
  const versionOf = useVersionOf();
  const editor = siteEditor(useRegisterContext());
  const add = useMe().can('register.write') && <AddRow {...quiet} editor={editor} label={s('addSite')} />;
  return (
    <Section title={s('sites')} actions={add}>
      {sites.length === 0 ? <Note>{s('none')}</Note> : null}
      {sites.map((site) => (
        <div key={site.id} translate="no">
          <TextLink to="/sites/$id" params={{ id: site.id }} size="sm" fw={500}>
            {site.name}
          </TextLink>
          <Text size="xs" c="dimmed">
            {[site.staging && s('staging'), versionOf(site) ?? s('noVersion')].filter(Boolean).join(' · ')}
          </Text>
        </div>
      ))}
    </Section>
  );
};

export const CustomerPage = () => {
  const t = useT();
  const { id } = useParams();
  const { data: customer, error } = useOverview(id);
  if (!customer) return error ? <Failed error={error} /> : <Loading />;
  const { name, health, timeline } = customer;
  return (
    <PrefillContext value={{ customer: id }}>
      <Stack>
        <BackLink to="/customers">{t('page.customers')}</BackLink>
        <PageTitle own title={name} actions={<StartWork {...workFor(customer)} />}>
          {health ? <GradeBadge {...health} /> : null}
        </PageTitle>
        <HeldNotice customer={id} />
        {health ? <HealthFigures signals={health.signals} /> : null}
        <Grid>
          <Grid.Col span={{ base: 12, md: 8 }}>
            <Stack>
              <OpenWork customer={id} />
              <Readiness customer={id} />
              <Timeline entries={timeline} />
            </Stack>
          </Grid.Col>
          <Grid.Col span={{ base: 12, md: 4 }}>
            <Stack>
              <Contracts {...customer} />
              {customer.contracts.length > 0 ? <CustomerLoss customer={id} /> : null}
              <Sites {...customer} />
              <People customer={id} />
            </Stack>
          </Grid.Col>
        </Grid>
      </Stack>
    </PrefillContext>
  );
};
