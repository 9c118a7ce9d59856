/** The result of checking a plan: its findings, and what it would do. */

import { Anchor, Badge, Group, Stack, Text } from '@mantine/core';
import type { MigrationCheck, UpgradeCheck } from '@perennial/client/client';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import type { EditorHandle } from '../../../parts/form/document-editor.tsx';
import { placeAt } from '../../../parts/form/places.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { useNumber } from '../../../parts/number.ts';
import { FieldLink, FindingText } from './finding-text.tsx';

const colors = { error: 'red', warning: 'orange', info: 'gray' };

export type Finding = {
  level: keyof typeof colors;
  path: string;
  code?: string;
  message: string;
  remedy?: string;
  line?: number;
  /** Its message, such as "is required", does not name its field. */
  isSchemaError?: true;
};

const maxShown = 100;

/** Links to the finding's field, or to its line if the form does not show it. */
const Location = ({ finding, editor }: { finding: Finding; editor: EditorHandle }) => {
  const d = useMessages(deliveryMessages);
  const { path, line, isSchemaError } = finding;
  const place = placeAt(editor.places ?? [], path);
  // The label of a list does not say which of its rows is invalid.
  const needsPath = place ? isSchemaError && /\/\d+\//.test(path) : isSchemaError || line === undefined;
  return (
    <>
      {place ? <FieldLink place={place} editor={editor} /> : null}
      {place || line === undefined ? null : (
        <Anchor component="button" type="button" size="xs" py={4} onClick={() => editor.showLine(line)}>
          {editor.places ? d('plan.showInYaml') : d('plan.line', { line })}
        </Anchor>
      )}
      {needsPath ? (
        <Text size="xs" c="dimmed" translate="no">
          {path}
        </Text>
      ) : null}
    </>
  );
};

export const Findings = ({ findings, editor }: { findings: readonly Finding[]; editor: EditorHandle }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const explain = useExplain();
  return (
    <Stack gap="sm" mah={420} tabIndex={0} style={{ overflowY: 'auto', overflowWrap: 'anywhere' }}>
      {findings.slice(0, maxShown).map((finding) => (
        <Stack key={`${finding.path} ${finding.message}`} gap={2}>
          <Group gap="xs">
            <Badge size="sm" variant="light" color={colors[finding.level]}>
              {d(`plan.level.${finding.level}`)}
            </Badge>
            <Location finding={finding} editor={editor} />
          </Group>
          <Text size="sm">
            <FindingText text={explain(finding.message)} editor={editor} />
          </Text>
          {finding.remedy ? (
            <Text size="sm" c="dimmed">
              <FindingText text={explain(finding.remedy)} editor={editor} />
            </Text>
          ) : null}
        </Stack>
      ))}
      {findings.length > maxShown ? (
        <Text size="sm">{t('planWarnings.more', { count: findings.length - maxShown })}</Text>
      ) : null}
    </Stack>
  );
};

export const Summary = ({ check }: { check: MigrationCheck | UpgradeCheck }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, instant, duration, digits] = [useNameOf(), useInstant(), useDuration(), useNumber()];
  if ('waves' in check)
    return check.waves.map(({ number, name, sites, earliest }) => (
      <div key={number}>
        <Text size="sm" fw={500}>{`${t('wave.title', { n: number })} · ${name}`}</Text>
        <Text size="sm">{sites.map((id) => nameOf('sites', id)).join(', ')}</Text>
        {earliest ? (
          <Text size="xs" c="dimmed">
            {d('plan.earliest', { time: instant(earliest.firstAt) })}
          </Text>
        ) : null}
      </div>
    ));
  const { tables, totalMs, downtime, unknown } = check.summary;
  return (
    <Facts
      rows={[
        [t('migration.tables'), digits(tables.length)],
        [
          d('plan.rows'),
          tables.every(({ rows }) => rows !== undefined) &&
            digits(tables.reduce((sum, { rows = 0 }) => sum + rows, 0)),
        ],
        [d('plan.loadTime'), unknown.length === 0 && duration(Math.max(totalMs, 1_000))],
        [d('plan.downtime'), downtime?.unknown.length === 0 && duration(Math.max(downtime.ms, 1_000))],
      ]}
    />
  );
};
