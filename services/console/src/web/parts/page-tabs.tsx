/** Tabs, limited to those that the user has permission for. */

import { Tabs } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import type { Action } from '@perennial/domain/platform/access/matrix';
import type { ComponentType } from 'react';
import { useMe } from '../api/me.ts';
import { Failed } from './state.tsx';

export type Part = { needs: Action; content: ComponentType };

type Props<T extends string> = {
  parts: Readonly<Record<T, Part>>;
  nameOf: (tab: T) => string;
  all: readonly T[];
  tab: T | undefined;
  onChange: (tab: T) => void;
};

export const PageTabs = <T extends string>({ parts, nameOf, all, tab, onChange }: Props<T>) => {
  const { can } = useMe();
  const open = all.filter((one) => can(parts[one].needs));
  const shown = open.find((one) => one === tab) ?? open[0];
  if (shown === undefined) return <Failed error={new ApiError(403, undefined)} />;
  const { content: Content } = parts[shown];
  return (
    <Tabs
      value={shown}
      keepMounted={false}
      onChange={(value) => {
        const chosen = open.find((one) => one === value);
        if (chosen) onChange(chosen);
      }}
    >
      <Tabs.List mb="md">
        {open.map((one) => (
          <Tabs.Tab key={one} value={one}>
            {nameOf(one)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel value={shown}>
        <Content />
      </Tabs.Panel>
    </Tabs>
  );
};
