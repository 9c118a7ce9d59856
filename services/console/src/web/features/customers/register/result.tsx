/** What an import changes, or would change. */

import { Alert, List, Stack, Table, Text } from '@mantine/core';
import { useT } from '../../../i18n/hooks.ts';
import { Secret } from '../../../parts/secret.tsx';
import type { ImportResult } from './queries.ts';
import { ShiftChanges } from './rota.tsx';

const shownChanges = 500;

export const RegisterResult = ({ result }: { result: ImportResult }) => {
  const t = useT();
  const { created, updated, unchanged, changes = [], ignored = [], warnings = [], secrets } = result;
  const notes = new Set([...ignored, ...warnings].map(({ message }) => message));
  const text = (value: unknown): string =>
    value === null
      ? t('registerImport.emptyValue')
      : typeof value === 'string'
        ? value
        : JSON.stringify(value);
  return (
    <Stack>
      <Text fw={500}>{t('registerImport.counts', { created, updated, unchanged })}</Text>
      {notes.size === 0 ? null : (
        <Alert color="yellow" title={t('registerImport.notes')} role="note">
          <List size="sm">
            {[...notes].map((note) => (
              <List.Item key={note}>{note}</List.Item>
            ))}
          </List>
        </Alert>
      )}
      {changes.length === 0 ? null : (
        <Table
          fz="sm"
          style={{ overflowWrap: 'anywhere' }}
          data={{
            head: [
              t('common.id'),
              t('registerImport.field'),
              t('registerImport.old'),
              t('registerImport.new'),
            ],
            body: changes
              .slice(0, shownChanges)
              .map((one) => [one.id, one.field, text(one.old), text(one.new)]),
          }}
        />
      )}
      {changes.length > shownChanges ? (
        <Text size="sm">{t('registerImport.more', { count: changes.length - shownChanges })}</Text>
      ) : null}
      {result.shifts ? <ShiftChanges shifts={result.shifts} /> : null}
      {secrets ? (
        <Secret
          secret={Object.entries(secrets)
            .map((pair) => pair.join(' '))
            .join('\n')}
        />
      ) : null}
    </Stack>
  );
};
