import { Badge, Group, Text } from '@mantine/core';
import type { RegulationDetail } from '@perennial/client/client';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';

const colors = { passed: 'teal', failed: 'red', untested: 'gray' };

export const Requirements = ({ regulation: { requirements, release } }: { regulation: RegulationDetail }) => {
  const [t, r, localized, nameOf, me] = [
    useT(),
    useMessages(requirementMessages),
    useLocalized(),
    useNameOf(),
    useMe(),
  ];
  const mayAdd = me.can('requirement.write') && !me.customer;
  if (requirements.length === 0 && !mayAdd) return null;
  const link = (
    <ButtonLink to="/requirements" search={{ product: release?.product }} size="xs" variant="default">
      {r('add')}
    </ButtonLink>
  );
  return (
    <Section title={t('page.requirements')} actions={mayAdd && link}>
      {requirements.length === 0 ? <Note>{r('regulationHint')}</Note> : null}
      {requirements.map(({ product, customer, key, title, sites }) => (
        <div key={`${product}/${customer}/${key}`}>
          <Text size="sm" translate="no">{`${key} ${localized(title)}`}</Text>
          <Fold
            label={r('passedAt', {
              passed: sites.filter(({ result }) => result === 'passed').length,
              total: sites.length,
            })}
          >
            {sites.map(({ site, result, pack }) => (
              <Group key={site} gap="xs">
                <Text size="sm" flex={1} translate="no">
                  {nameOf('sites', site)}
                </Text>
                {pack ? <SubjectLink type="revalidation" id={pack} /> : null}
                <Badge variant="light" color={colors[result]}>
                  {r(`state.${result}`)}
                </Badge>
              </Group>
            ))}
          </Fold>
        </div>
      ))}
    </Section>
  );
};
