/** Connects a site's ERP in five steps. Each reads its state from the site, so the path can be left and resumed. */
import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { weekdayChoices } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { fetchRow, useRegisterContext } from '../../customers/register/index.ts';
import { CheckSetStatus, checkSetsQuery } from '../../prevention/check-set/index.ts';
import { ConnectionStep } from './connection.tsx';
import { ProductStep } from './product.tsx';
import { TestStep } from './site-test.tsx';
import { type SiteProps, Step, useConnectT, useSiteEditor } from './step.tsx';

const { useParams } = getRouteApi('/sites/$id/connect');

const WindowsStep = ({ site }: SiteProps) => {
  const [c, { s, locale }, { can }] = [useConnectT(), useRegisterContext(), useMe()];
  const { fieldsNamed, save, edits } = useSiteEditor(site);
  const isDone = Boolean(site.staging || site.maintenance);
  const windows = site.maintenance?.weekly?.map(({ days, from, to }) => {
    const names = weekdayChoices(locale).filter(({ value }) => days.some((day) => day === value));
    return `${names.map(({ label }) => label).join(' ')} ${from}–${to}`;
  });
  return (
    <Step name="windows" isDone={isDone} hint={c('windowsHint')}>
      <Facts
        rows={[
          [s('sites.staging'), site.staging && s('field.yes')],
          [s('sites.windows'), windows?.join(' · ')],
        ]}
      />
      {can('register.write') ? (
        <DialogButton
          label={c('setWindows')}
          submit={s('field.save')}
          start="windows"
          w="fit-content"
          variant={isDone ? 'default' : 'filled'}
          form={bind(fieldsNamed(/^(staging|maintenance\.weekly)$/), site)}
          edits={edits}
          send={(edited, _key, ifMatch) => save(edited, ifMatch)}
          changes={[]}
        />
      ) : null}
    </Step>
  );
};

const SignatureStep = ({ site }: SiteProps) => {
  const c = useConnectT();
  const { data, error } = useQuery(checkSetsQuery(site.id));
  const isNeedless = data?.state === 'notNeeded';
  const isConnected = Boolean(site.readOnlyConnection ?? site.connection);
  return (
    <Step name="signature" isDone={data?.state === 'signed' || (isNeedless && isConnected)}>
      {error ? <Failed error={error} /> : null}
      {isNeedless ? (
        <Text size="sm" c="dimmed">
          {c('noSignature')}
        </Text>
      ) : null}
      <CheckSetStatus site={site.id} />
    </Step>
  );
};

export const ConnectPage = () => {
  const [c, { can }, { id }] = [useConnectT(), useMe(), useParams()];
  const { data: site, error } = useQuery({
    queryKey: ['register', 'sites', id],
    queryFn: () => fetchRow('sites', id),
  });
  if (!site) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack maw={860}>
      <BackLink to="/sites/$id" params={{ id }}>
        {site.name}
      </BackLink>
      <PageTitle title={c('title', { site: site.name })} />
      <Text size="sm" c="dimmed" mt={-8}>
        {c(can('register.write') ? 'about' : 'byLead')}
      </Text>
      <ConnectionStep site={site} />
      <ProductStep site={site} />
      <WindowsStep site={site} />
      <SignatureStep site={site} />
      {/* A result holds only for the settings that were tested. */}
      <TestStep key={JSON.stringify(site)} site={site} />
    </Stack>
  );
};
