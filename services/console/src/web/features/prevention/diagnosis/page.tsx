/** Self-diagnosis in the portal: the form or one result, and the user's recent diagnoses. */

import { Button, Grid, Paper, Stack, Text, Title } from '@mantine/core';
import { symptoms } from '@perennial/domain/prevention/diagnosis/rules';
import { diagnosisMessages } from '@perennial/features/prevention/diagnosis/messages';
import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useDirectory, useEntries, useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { type Field, given } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed } from '../../../parts/state.tsx';
import { Result, TicketStatus } from './result.tsx';

const route = getRouteApi('/diagnosis');

const Start = () => {
  const s = useMessages(selfServiceMessages);
  const d = useMessages(diagnosisMessages);
  const client = useQueryClient();
  const navigate = route.useNavigate();
  const { sites } = useDirectory();
  const modules = useEntries('modules');
  const onlySite = sites.length === 1 ? sites[0]?.id : undefined;
  const moduleField = (installed: readonly string[] = []): Field => ({
    kind: 'pick',
    name: 'module',
    label: s('diagnosis.module'),
    half: true,
    choices: modules
      .filter(({ id }) => installed.length === 0 || installed.includes(id))
      .map(({ id, name }) => ({ value: id, label: name })),
  });
  const fields: Field[] = [
    { kind: 'entry', of: 'sites', name: 'site', label: s('diagnosis.site'), half: true, initially: onlySite },
    // One of these is shown, with the modules of the chosen site.
    { ...moduleField(), when: ({ site }) => !site },
    ...sites.map(
      ({ id, modules: installed }): Field => ({ ...moduleField(installed), when: ({ site }) => site === id }),
    ),
    {
      kind: 'radios',
      name: 'symptom',
      label: s('diagnosis.symptom'),
      choices: symptoms.map((value) => ({ value, label: d(`symptom.${value}`) })),
    },
    { kind: 'line', name: 'note', label: s('diagnosis.note'), optional: true },
  ];
  return (
    <Paper withBorder p="md">
      <FieldsForm
        key={onlySite}
        intro={<Text size="sm">{s('diagnosis.intro')}</Text>}
        form={{ fields, bodyOf: (values) => given(values, 'site', 'module', 'symptom', 'note') }}
        button={s('diagnosis.run')}
        send={(body, idempotencyKey) => postForm('/v1/diagnoses', { body, idempotencyKey })}
        onDone={({ id }) => {
          void client.invalidateQueries({ queryKey: ['diagnoses'] });
          void navigate({ search: { id } });
        }}
      />
    </Paper>
  );
};

const Recent = () => {
  const s = useMessages(selfServiceMessages);
  const d = useMessages(diagnosisMessages);
  const nameOf = useNameOf();
  const { data, error } = useQuery({
    queryKey: ['diagnoses'],
    queryFn: ({ signal }) => api.get('/v1/diagnoses', { signal }),
  });
  if (!data?.items.length) return error ? <Failed error={error} /> : null;
  return (
    <Stack gap="sm" component="section" aria-label={s('diagnosis.recent')}>
      <Title order={2} size="h5">
        {s('diagnosis.recent')}
      </Title>
      {data.items.map(({ id, at, module, symptom, verdict, ticket }) => (
        <Stack key={id} gap={4}>
          <TextLink to="/diagnosis" search={{ id }} size="sm">
            <span translate="no">{nameOf('modules', module)}</span> · {d(`symptom.${symptom}`)}
          </TextLink>
          <Text size="xs" c="dimmed">
            <Instant at={at} /> {verdict ? `· ${d(`verdict.${verdict}`)}` : null}
          </Text>
          {ticket ? <TicketStatus ticket={ticket} /> : null}
        </Stack>
      ))}
    </Stack>
  );
};

export const DiagnosisPage = () => {
  const t = useT();
  const s = useMessages(selfServiceMessages);
  const { id } = route.useSearch();
  const again = (
    <Button component={Link} to="/diagnosis" variant="default">
      {s('diagnosis.again')}
    </Button>
  );
  return (
    <Stack maw={1100}>
      <PageTitle title={t('page.diagnosis')} actions={id && again} />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>{id ? <Result id={id} /> : <Start />}</Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Recent />
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
