/** What the steps of connecting a site share. */
import { Badge, Text } from '@mantine/core';
import type { Site } from '@perennial/domain/customers/register/schema';
import { type ConnectTranslate, connectMessages } from '@perennial/messages/delivery/connect';
import type { ReactNode } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Json } from '../../../parts/form/bind.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { Section } from '../../../parts/section.tsx';
import { patchOf, patchRow, sites, useRegisterContext } from '../../customers/register/index.ts';

export type SiteProps = { site: Site };

export const useConnectT = (): ConnectTranslate => useMessages(connectMessages);

/** Edits a part of a site with the register's own fields. */
export const useSiteEditor = (site: Site) => {
  const c = useConnectT();
  const { fields, tidy = (row) => row } = sites(useRegisterContext());
  return {
    fieldsNamed: (pattern: RegExp): Field[] => fields.filter(({ name }) => pattern.test(name)),
    edits: `sites/${site.id}`,
    save: (edited: Json, ifMatch: string) =>
      patchRow('sites', patchOf('sites', site, tidy(edited)), ifMatch, c('reason')),
  };
};

type Props = {
  name: 'connection' | 'product' | 'windows' | 'signature' | 'test';
  isDone: boolean;
  hint?: string;
  children: ReactNode;
};

export const Step = ({ name, isDone, hint, children }: Props) => {
  const c = useConnectT();
  return (
    <Section
      title={c(`step.${name}`)}
      actions={
        <Badge variant="light" color={isDone ? 'teal' : 'gray'}>
          {c(isDone ? 'done' : 'todo')}
        </Badge>
      }
    >
      {hint && !isDone ? (
        <Text size="sm" c="dimmed">
          {hint}
        </Text>
      ) : null}
      {children}
    </Section>
  );
};
