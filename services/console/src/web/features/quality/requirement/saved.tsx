import { Alert, Button, Stack, Text } from '@mantine/core';
import type { SavedRequirements } from '@perennial/client/client';
import { countChanges, requirementMessages } from '@perennial/features/quality/requirement/messages';
import type { ReactNode } from 'react';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { Note } from '../../../parts/note.tsx';

const Warnings = ({ warnings }: Pick<SavedRequirements, 'warnings'>) =>
  warnings.map(({ message }) => (
    <Alert key={message} color="orange" role="status">
      {message}
    </Alert>
  ));

const Saved = ({ warnings, close }: Pick<SavedRequirements, 'warnings'> & { close: () => void }) => {
  const [t, r] = [useT(), useMessages(requirementMessages)];
  return (
    <Stack gap="sm">
      <Text size="sm">{r('saved')}</Text>
      <Warnings warnings={warnings} />
      <Button ml="auto" onClick={close}>
        {t('common.close')}
      </Button>
    </Stack>
  );
};

/** Keeps a dialog open if the saved requirements have warnings. */
export const showWarnings = ({ warnings }: SavedRequirements, close: () => void): ReactNode =>
  warnings.length > 0 && <Saved warnings={warnings} close={close} />;

export const ImportResult = ({ items, warnings, ignored, intendedUse }: SavedRequirements) => {
  const [t, r, localized] = [useT(), useMessages(requirementMessages), useLocalized()];
  const changed = items.filter(({ change }) => change !== 'unchanged');
  return (
    <>
      <Text size="sm" fw={500}>
        {r('summary', countChanges(items))}
      </Text>
      {intendedUse ? <Text size="sm">{`${r('intendedUse')} · ${r(`change.${intendedUse}`)}`}</Text> : null}
      <Warnings warnings={warnings} />
      {ignored.map(({ message }) => (
        <Note key={message}>{message}</Note>
      ))}
      {changed.length === 0 ? null : (
        <FilteredTable
          query={{ data: { items: changed } }}
          keyOf={({ id }) => id}
          textOf={({ key, title }) => [key, localized(title)]}
          none={r('none')}
          minWidth={0}
          columns={[
            [
              r('title'),
              ({ key, title, risk, tests }) =>
                [key, localized(title), r(`risk.${risk}`), r('testCount', { n: tests })].join(' · '),
            ],
            [
              t('common.result'),
              ({ change, fields }) =>
                [r(`change.${change}`), ...fields.map((field) => r(field))].map((text) => (
                  <div key={text} style={{ whiteSpace: 'nowrap' }}>
                    {text}
                  </div>
                )),
            ],
          ]}
        />
      )}
    </>
  );
};
