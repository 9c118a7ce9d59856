/** What an import changes, or would change. */
import { Alert, List, Stack, Table, Text } from '@mantine/core';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { Secret } from '../key/tab.tsx';
import type { ImportResult } from './queries.ts';

const shownChanges = 500;

const said = words({
  counts: [
    (created: number, updated: number, unchanged: number) =>
      `新增 ${created} 行，更新 ${updated} 行，${unchanged} 行不变`,
    (created: number, updated: number, unchanged: number) =>
      `${created} new, ${updated} updated, ${unchanged} unchanged`,
  ],
  id: ['编号', 'ID'],
  field: ['字段', 'Field'],
  old: ['原值', 'Old value'],
  new: ['新值', 'New value'],
  empty: ['（空）', '(empty)'],
  notes: ['请留意', 'Please note'],
  more: [
    (count: number) => `另有 ${count} 处变更未列出，完整清单请使用命令行 perennial register import。`,
    (count: number) => `${count} more changes are not shown; perennial register import lists them all.`,
  ],
});

export const RegisterResult = ({ result }: { result: ImportResult }) => {
  const w = useWords(said);
  const { lang } = useLang();
  const { created, updated, unchanged, changes = [], ignored = [], warnings = [], secrets } = result;
  const notes = new Set(
    [...ignored, ...warnings].map(({ message, zh }) => (lang === 'zh-CN' && zh) || message),
  );
  const text = (value: unknown): string =>
    value === null ? w.empty : typeof value === 'string' ? value : JSON.stringify(value);
  return (
    <Stack>
      <Text fw={500}>{w.counts(created, updated, unchanged)}</Text>
      {notes.size === 0 ? null : (
        <Alert color="yellow" title={w.notes} role="note">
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
            head: [w.id, w.field, w.old, w.new],
            body: changes
              .slice(0, shownChanges)
              .map((one) => [one.id, one.field, text(one.old), text(one.new)]),
          }}
        />
      )}
      {changes.length > shownChanges ? <Text size="sm">{w.more(changes.length - shownChanges)}</Text> : null}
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
