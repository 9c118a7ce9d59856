/** One requirement in the list, with its tests folded away. */
import { Badge, Group, Stack, Text } from '@mantine/core';
import type { Requirement, RequirementList } from '@perennial/client/client';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { stringify } from 'yaml';
import { postDynamicForm, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Note } from '../../../parts/note.tsx';
import { Passage } from '../../../parts/passage.tsx';
import { useRequirementForm } from './form.ts';
import { showWarnings } from './saved.tsx';

type Props = { requirement: Requirement; modules: RequirementList['modules'] };

const riskColors = { high: 'red', medium: 'orange', low: 'gray' };

const Actions = ({ requirement, modules }: Props) => {
  const [t, r, me] = [useT(), useMessages(requirementMessages), useMe()];
  const { id, key, customer, retired } = requirement;
  const form = useRequirementForm(modules, requirement);
  const isOwner = customer === me.customer;
  const step = retired ? 'reopen' : 'retire';
  const named = (label: string) => ({
    label,
    'title': `${label} ${key}`,
    'aria-label': `${label} ${key}`,
    'edits': `requirement/${id}`,
    'changes': ['requirements'],
  });
  return (
    <Group gap="xs" ml="auto">
      {retired ? null : (
        <DialogButton
          {...named(r('edit'))}
          submit={r('save')}
          intro={!isOwner && <Note>{r('ownHint')}</Note>}
          form={form}
          send={(body, _key, ifMatch) =>
            postDynamicForm('/v1/requirements/{id}/edit', { params: { id }, body, ifMatch })
          }
          answer={showWarnings}
        />
      )}
      {isOwner ? (
        <DialogButton
          {...named(r(step))}
          intro={<Note>{r(`${step}Hint`)}</Note>}
          form={{
            fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
            bodyOf: (values) => given(values, 'reason'),
          }}
          send={(body, _key, ifMatch) =>
            postForm(`/v1/requirements/{id}/${step}`, { params: { id }, body, ifMatch })
          }
        />
      ) : null}
    </Group>
  );
};

const Details = ({ requirement }: Pick<Props, 'requirement'>) => {
  const [t, r, localized] = [useT(), useMessages(requirementMessages), useLocalized()];
  return (
    <Fold label={r('testCount', { n: requirement.tests.length })}>
      {requirement.tests.map(
        ({ id, kind, role, writes, instruction, expected, probe, expect, case: name }) => (
          <Stack key={id} gap={4}>
            <Passage
              label={[
                r(`kind.${kind}`),
                role && t(`role.${role}`),
                kind !== 'junit' && r(`writes.${writes === true}`),
              ]
                .filter(Boolean)
                .join(' · ')}
            >
              {instruction ? localized(instruction) : probe ? stringify({ ...probe, expect }) : name}
            </Passage>
            <Passage label={r('expected')}>{localized(expected)}</Passage>
          </Stack>
        ),
      )}
      {(['tables', 'interfaces', 'customizations', 'regulation'] as const).map((field) =>
        requirement[field]?.length ? (
          <Passage key={field} label={r(field)}>
            {[requirement[field]].flat().join(', ')}
          </Passage>
        ) : null,
      )}
    </Fold>
  );
};

export const RequirementRow = ({ requirement, modules }: Props) => {
  const [r, localized, nameOf, me] = [useMessages(requirementMessages), useLocalized(), useNameOf(), useMe()];
  const { key, title, risk, customer, retired } = requirement;
  const module = modules.find(({ id }) => id === requirement.module);
  const mayEdit = me.can('requirement.write') && (!me.customer || customer !== undefined);
  return (
    <>
      <Group gap="xs">
        <Text size="sm" fw={500} translate="no">{`${key} ${localized(title)}`}</Text>
        <Badge variant="light" color={riskColors[risk]}>
          {r(`risk.${risk}`)}
        </Badge>
        <Text size="xs" c="dimmed" translate="no">
          {[
            module ? localized(module.name) : mayEdit && requirement.module,
            customer && !me.customer && nameOf('customers', customer),
          ]
            .filter(Boolean)
            .join(' · ')}
        </Text>
        {customer ? <Badge variant="light">{r('own')}</Badge> : null}
        {!module && mayEdit ? (
          <Badge variant="light" color="orange">
            {r('unknownModule')}
          </Badge>
        ) : null}
        {retired ? (
          <Badge variant="light" color="gray">
            {r('retired')}
          </Badge>
        ) : null}
        {mayEdit ? <Actions requirement={requirement} modules={modules} /> : null}
      </Group>
      {retired?.reason ? <Note>{retired.reason}</Note> : null}
      <Details requirement={requirement} />
    </>
  );
};
