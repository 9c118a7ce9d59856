/** What a form says about a restored draft, and about somebody else's change. */
import { Alert, Anchor, Stack, Text } from '@mantine/core';
import { useNameOf } from '../../api/directory.ts';
import { useT } from '../../i18n/hooks.ts';
import type { OtherChange } from './rebase.ts';

export const DraftRestored = ({ onDiscard }: { onDiscard: () => void }) => {
  const t = useT();
  return (
    <Text size="sm" c="dimmed" role="status">
      {t('form.draftRestored')}{' '}
      <Anchor component="button" type="button" size="sm" underline="always" onClick={onDiscard}>
        {t('form.discardDraft')}
      </Anchor>
    </Text>
  );
};

export const Conflict = ({ changes }: { changes: readonly OtherChange[] }) => {
  const [t, nameOf] = [useT(), useNameOf()];
  return (
    <Alert color="orange" role="alert" title={t('form.conflict')}>
      <Stack gap="xs" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
        {changes.map(({ field, removed, added }) => {
          const textOf = (lines: string[]): string =>
            lines.map((line) => ('of' in field ? nameOf(field.of, line) : line)).join('\n');
          return (
            <div key={field.name}>
              <Text size="sm" fw={600}>
                {field.label}
              </Text>
              {removed.length > 0 ? <div>{t('form.theyRemoved', { text: textOf(removed) })}</div> : null}
              {added.length > 0 ? <div>{t('form.theyEntered', { text: textOf(added) })}</div> : null}
            </div>
          );
        })}
        {t('form.conflictHint')}
      </Stack>
    </Alert>
  );
};
