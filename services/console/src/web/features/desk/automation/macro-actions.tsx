import { Badge, Group } from '@mantine/core';
import type { SavedReply } from '@perennial/client/client';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';

export const hasActions = ({ action, assignee, tags }: SavedReply): boolean =>
  Boolean(action ?? assignee ?? tags);

/** What a saved reply does besides sending its text. */
export const MacroActions = ({ reply: { action, assignee, tags } }: { reply: SavedReply }) => {
  const s = useMessages(automationPages);
  const name = useNameOf()('people', assignee);
  const actions = [
    tags && s('pair', { name: s('addTags'), value: tags }),
    name && s('pair', { name: s('assignTo'), value: name }),
    action && s(`macro.${action}`),
  ].filter(Boolean);
  return actions.length === 0 ? null : (
    <Group gap={4}>
      {actions.map((text) => (
        <Badge key={text} size="sm" variant="light" tt="none" title={text}>
          {text}
        </Badge>
      ))}
    </Group>
  );
};
