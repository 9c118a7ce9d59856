/** The JUnit results of a release, by requirement. */
import { Alert, Badge, Button, FileButton, Stack, Text } from '@mantine/core';
import type { TestReport } from '@perennial/client/client';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { useMutation, useQuery } from '@tanstack/react-query';
import { api, problemOf } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { Fold } from '../../../parts/fold.tsx';
import { Refusal } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';

const colors = { passed: 'teal', retested: 'blue', failed: 'red', inconclusive: 'orange', missing: 'orange' };
const wrapped = { overflowWrap: 'anywhere' } as const;

const Uploads = ({ reports }: { reports: readonly TestReport[] }) => {
  const [r, instant] = [useMessages(requirementMessages), useInstant()];
  return reports.map(({ file, uploadedBy, uploadedAt, cases, notPassed }) => (
    <Text key={file.sha256} size="xs" c="dimmed" translate="no" style={wrapped}>
      {[
        file.name,
        uploadedBy,
        instant(uploadedAt),
        r('cases', cases),
        notPassed.length > 0 && r('notPassed', { names: notPassed.join(', ') }),
      ]
        .filter(Boolean)
        .join(' · ')}
    </Text>
  ));
};

/** A refused file does not stop the others. Returns the errors. */
const uploadAll = async (id: string, files: File[]): Promise<string[]> => {
  const errors: string[] = [];
  for (const file of files) {
    const { name } = file;
    try {
      await api.post('/v1/releases/{id}/junit', {
        params: { id },
        query: { name },
        body: file,
        headers: { 'Content-Type': 'application/xml' },
      });
    } catch (error) {
      const detail = problemOf(error)?.detail;
      if (detail === undefined) throw error;
      errors.push(detail.includes(name) ? detail : `${name}: ${detail}`);
    }
  }
  return errors;
};

export const VendorEvidence = ({ release: id }: { release: string }) => {
  const [t, r, localized, nameOf] = [useT(), useMessages(requirementMessages), useLocalized(), useNameOf()];
  const mayUpload = useMe().can('requirement.evidence');
  const { data, error, refetch } = useQuery({
    queryKey: ['requirements', 'evidence', id],
    queryFn: ({ signal }) => api.get('/v1/releases/{id}/junit', { params: { id }, signal }),
  });
  const upload = useMutation({
    mutationFn: (chosen: File[]) => uploadAll(id, chosen),
    onSettled: () => refetch(),
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : null;
  const { files, tests, uncounted } = data;
  if (!mayUpload && files.length + tests.length === 0) return null;
  const button = (
    // The key clears the input, so that a corrected file of the same name can be chosen.
    <FileButton key={upload.submittedAt} multiple accept=".xml" onChange={(chosen) => upload.mutate(chosen)}>
      {(props) => (
        <Button {...props} size="xs" variant="default" loading={upload.isPending}>
          {r('upload')}
        </Button>
      )}
    </FileButton>
  );
  return (
    <Section title={r('evidence')} actions={mayUpload && button}>
      <Note>{r(tests.length === 0 ? 'noJunitTests' : 'evidenceHint')}</Note>
      {upload.error ? <Refusal error={upload.error} /> : null}
      {upload.data?.map((text) => (
        <Alert key={text} color="red" style={wrapped}>
          {text}
        </Alert>
      ))}
      {uncounted.length === 0 ? null : (
        <Alert color="orange" role="status" style={wrapped}>
          {uncounted.map((one) => (
            <div key={one.key}>{r(`uncounted.${one.cause}`, one)}</div>
          ))}
        </Alert>
      )}
      {tests.length === 0 ? null : (
        <FilteredTable
          query={{ data: { items: tests } }}
          keyOf={({ customer, key, test }) => `${customer}/${key}/${test}`}
          textOf={(one) => [one.key, localized(one.title), one.case]}
          none={r('noJunitTests')}
          minWidth={0}
          columns={[
            [
              r('title'),
              (one) => (
                <Stack gap={2} translate="no">
                  {[one.key, localized(one.title), one.customer && nameOf('customers', one.customer)]
                    .filter(Boolean)
                    .join(' · ')}
                  <Text size="xs" ff="monospace">
                    {one.case}
                  </Text>
                  <Uploads reports={one.results} />
                </Stack>
              ),
            ],
            [
              t('common.result'),
              ({ state }) => (
                <Badge variant="light" miw="max-content" color={colors[state]}>
                  {r(`state.${state}`)}
                </Badge>
              ),
            ],
          ]}
        />
      )}
      {files.length === 0 ? null : (
        <Fold label={r('uploads', { n: files.length })}>
          <Uploads reports={files} />
        </Fold>
      )}
    </Section>
  );
};
