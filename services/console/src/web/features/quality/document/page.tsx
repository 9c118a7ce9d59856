import { Alert, Button, Code, Grid, Group, Paper, Stack, Text } from '@mantine/core';
import type { ControlledDocument, DocumentRevision } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { useAudienceText } from '../../../parts/audience.tsx';
import { BackLink } from '../../../parts/back-link.tsx';
import { Causes } from '../../../parts/causes.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { dayOf, People } from '../../../parts/standings.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Actions, ConfirmReading, Settings } from './actions.tsx';
import { documentQuery } from './queries.ts';
import { RevisionText, StateBadge } from './revision.tsx';

const { useParams, useSearch } = getRouteApi('/documents/$no');

type Props = { document: ControlledDocument; revision: DocumentRevision };

const Notices = ({ document: { no, control, revisions }, revision }: Props) => {
  const s = useMessages(trainingPages);
  const nameOf = useNameOf();
  const { state, retiredAt, withdrawal, returned } = revision;
  const effective = revisions.find((one) => one.state === 'effective');
  const toEffective = effective && state !== 'effective' && (
    <TextLink to="/documents/$no" params={{ no }} size="sm" c="inherit" underline="always">
      {s('toEffective', effective)}
    </TextLink>
  );
  return (
    <>
      {retiredAt ? (
        <Alert
          color="red"
          role="note"
          title={s(withdrawal ? 'notice.withdrawn' : 'notice.superseded', { date: dayOf(retiredAt) })}
        >
          {s('notice.retired')} {withdrawal?.note} {toEffective}
        </Alert>
      ) : null}
      {!retiredAt && state !== 'effective' ? (
        <Alert color="gray" role="note">
          {s('notice.notEffective')} {toEffective}
        </Alert>
      ) : null}
      {returned?.note ? (
        <Alert color="orange" role="note">
          {s('notice.returned', { name: nameOf('people', returned.by) ?? '', reason: returned.note })}
        </Alert>
      ) : null}
      {control?.needsReview ? (
        <Alert color="orange" role="note" title={s('needsReview')}>
          {s('notice.review')}
          <Causes causes={control.openCauses} />
        </Alert>
      ) : null}
    </>
  );
};

const Details = ({ document, revision }: Props) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const audienceText = useAudienceText();
  const { no, type, control, revisions } = document;
  const {
    number,
    summary,
    causes,
    effectiveAt,
    effectiveOn,
    keepUntil,
    sha256,
    review,
    approval,
    retraining,
  } = revision;
  const lastReview = control?.reviews.at(-1);
  return (
    <Stack>
      <Section title={r('revision', { number })}>
        <Facts
          rows={[
            [s('type'), r(`type.${type}`)],
            [r('field.effectiveOn'), effectiveAt ? dayOf(effectiveAt) : (effectiveOn ?? r('onApproval'))],
            [r('field.summary'), summary],
            [s('causes'), causes.length > 0 && <Causes key="causes" causes={causes} />],
            [r('field.retraining'), r(retraining ? 'yes' : 'no')],
            [r('field.reviewer'), review && `${review.name} · ${instant(review.at)}`],
            [r('field.approver'), approval && `${approval.name} · ${instant(approval.at)}`],
            [r('field.keepUntil'), keepUntil],
            [s('hash'), <Code key="hash">{sha256}</Code>],
          ]}
        />
      </Section>
      <Section title={r('history')}>
        {revisions.toReversed().map((one) => (
          <Group key={one.number} justify="space-between" wrap="nowrap">
            <TextLink
              to="/documents/$no"
              params={{ no }}
              search={{ revision: one.number }}
              size="sm"
              fw={one === revision ? 600 : 400}
            >
              {[r('revision', one), one.effectiveAt && dayOf(one.effectiveAt)].filter(Boolean).join(' · ')}
            </TextLink>
            <StateBadge state={one.state} />
          </Group>
        ))}
      </Section>
      {control ? (
        <Section title={s('settings')} actions={<Settings document={document} />}>
          <Facts
            rows={[
              [s('owner'), nameOf('people', control.owner)],
              [s('audience'), audienceText(control.audience)],
              [s('dueDays'), control.dueDays],
              [s('reviewOn'), control.reviewOn],
              [
                s('lastReview'),
                lastReview &&
                  `${dayOf(lastReview.at)} · ${nameOf('people', lastReview.by)} · ${lastReview.note}`,
              ],
            ]}
          />
        </Section>
      ) : null}
    </Stack>
  );
};

export const DocumentPage = () => {
  const s = useMessages(trainingPages);
  const lang = useLocale();
  const { can } = useMe();
  const [{ no }, search] = [useParams(), useSearch()];
  const { data: document, error } = useQuery(documentQuery(no));
  const numbered = (number: number | undefined) => document?.revisions.find((one) => one.number === number);
  const revision = numbered(search.revision) ?? numbered(document?.revision);
  if (!document || !revision) return error ? <Failed error={error} /> : <Loading />;
  const props = { document, revision };
  const pdf = `/exports/document.pdf?${new URLSearchParams({ no, revision: `${revision.number}`, lang })}`;
  return (
    <Stack>
      <BackLink to="/training" search={{ tab: 'documents' }}>
        {s('tab.documents')}
      </BackLink>
      <PageTitle
        own
        title={`${no} ${revision.title}`}
        actions={
          <>
            {can('report.export') ? (
              <Button component="a" href={pdf} size="xs" variant="default">
                {s('pdf')}
              </Button>
            ) : null}
            <Actions {...props} />
          </>
        }
      >
        <StateBadge state={revision.state} />
      </PageTitle>
      <Notices {...props} />
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>
            <Paper withBorder p="lg">
              <RevisionText key={revision.number} document={document} number={revision.number} />
            </Paper>
            {revision.state === 'effective' ? (
              <Text component="div" size="sm">
                <ConfirmReading {...props} />
              </Text>
            ) : null}
            {can('competence.read') && revision.state === 'effective' ? (
              <People item={no} kind="reading" />
            ) : null}
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Details {...props} />
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
