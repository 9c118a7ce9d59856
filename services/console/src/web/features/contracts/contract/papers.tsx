import { Anchor, Group, Title } from '@mantine/core';
import { amendmentMessages } from '@perennial/features/contracts/amendment/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { linesOf } from '../../../parts/form/fields.ts';
import { Note } from '../../../parts/note.tsx';
import { Failed } from '../../../parts/state.tsx';

export const Papers = ({ id, newest }: { id: string; newest: number }) => {
  const [t, a, mayWrite] = [useT(), useMessages(amendmentMessages), useMe().can('contract.write')];
  const [params, queryKey] = [{ id }, ['contract', id, 'papers']];
  const { data, error } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/papers', { params, signal }),
  });
  if (error) return <Failed error={error} />;
  const versions = Array.from({ length: newest }, (_, i) => ({
    value: `${i + 1}`,
    label: i === 0 ? a('original') : a('amendmentOf', { version: i + 1 }),
  }));
  return (
    <>
      <Group justify="space-between">
        <Title order={2} size="h5">
          {a('paper.plural')}
        </Title>
        {mayWrite ? (
          <DialogButton
            label={a('attach')}
            form={{
              fields: [
                { kind: 'files', name: 'files', label: a('paper.plural'), hint: a('attachHint') },
                {
                  kind: 'pick',
                  name: 'version',
                  label: a('paperOf'),
                  choices: versions,
                  when: () => newest > 1,
                },
              ],
              bodyOf: ({ files, version }) =>
                linesOf(files).map((sha256) => ({ sha256, version: Number(version || 1) })),
            }}
            send={(papers) =>
              Promise.all(papers.map((body) => api.post('/v1/contracts/{id}/papers', { params, body })))
            }
            changes={[]}
          />
        ) : null}
      </Group>
      {data?.items.length === 0 ? <Note>{a('noPapers')}</Note> : null}
      {data?.items.map(({ no, name, version, sha256 }) => (
        <Group key={no} justify="space-between">
          <Anchor href={`/v1/contracts/${id}/papers/${sha256}`} size="sm" translate="no">
            {a('ofVersion', { name, version })}
          </Anchor>
          {mayWrite ? (
            <DialogButton
              label={a('remove')}
              aria-label={`${a('remove')}: ${name}`}
              form={{
                fields: [
                  { kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional },
                ],
                bodyOf: ({ reason = '' }) => ({ no, reason }),
              }}
              send={(body) => api.post('/v1/contracts/{id}/papers/remove', { params, body })}
              changes={[]}
            />
          ) : null}
        </Group>
      ))}
    </>
  );
};
