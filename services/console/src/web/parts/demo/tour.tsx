/** Five steps through the demo, above every page until the visitor hides them. */
import { Anchor, Button, CloseButton, Group, Loader, Paper, Text } from '@mantine/core';
import { useLocalStorage, useSessionStorage } from '@mantine/hooks';
import { type TourStop, tourRoles, tourStops } from '@perennial/domain/platform/demo/rules';
import { demoMessages } from '@perennial/messages/platform/demo';
import { useMutation } from '@tanstack/react-query';
import { useMe } from '../../api/me.ts';
import { useMessages } from '../../i18n/hooks.ts';
import { callDemo, useTour } from './queries.ts';

export const Tour = () => {
  const d = useMessages(demoMessages);
  const { roles } = useMe();
  const tour = useTour();
  const [isHidden, setHidden] = useLocalStorage({ key: 'perennial-tour-hidden', defaultValue: false });
  const [visited, setVisited] = useSessionStorage<TourStop | null>({
    key: 'perennial-tour-stop',
    defaultValue: null,
  });
  const visit = useMutation({
    mutationFn: async (stop: TourStop) => {
      const target = tour?.[stop];
      if (!target || 'problem' in target) return;
      setVisited(stop);
      const role = tourRoles[stop];
      if (!roles.includes(role)) await callDemo('POST', `sign-in/${role}`);
      // A full load, because the cached data is the previous role's.
      if (stop !== 'temporal') return location.assign(target.url);
      window.open(target.url, '_blank', 'noopener');
      if (!roles.includes(role)) location.assign('/upgrades');
    },
  });
  if (!tour) return null;

  const current = visited && roles.includes(tourRoles[visited]) ? visited : undefined;
  const hint = (): string => {
    const chosen = visit.variables && tour[visit.variables];
    if (visit.variables && !chosen) return d('preparing');
    if (chosen && 'problem' in chosen) return d('unavailable', chosen);
    return d(current ? `${current}.hint` : 'intro');
  };
  const switchRole = (
    <Anchor href="/sign-in/demo" size="sm">
      {d('switch')}
    </Anchor>
  );
  if (isHidden)
    return (
      <Group justify="flex-end" mb="xs">
        <Anchor component="button" size="sm" onClick={() => setHidden(false)}>
          {d('title')}
        </Anchor>
        {switchRole}
      </Group>
    );
  return (
    <Paper component="section" aria-label={d('title')} withBorder p="sm" mb="md">
      <Group gap="xs">
        <Text size="sm" fw={600}>
          {d('title')}
        </Text>
        {tourStops.map((stop, i) => (
          <Button
            key={stop}
            size="compact-sm"
            variant={stop === current ? 'filled' : 'default'}
            aria-current={stop === current && 'step'}
            aria-busy={!tour[stop]}
            leftSection={i + 1}
            rightSection={tour[stop] ? null : <Loader size={12} color="gray" />}
            onClick={() => visit.mutate(stop)}
          >
            {d(stop)}
          </Button>
        ))}
        <Group gap="xs" ml="auto">
          {switchRole}
          <CloseButton aria-label={d('hide')} onClick={() => setHidden(true)} />
        </Group>
      </Group>
      <Text size="sm" mt={6} c={visit.error ? 'red' : 'dimmed'} role="status">
        {visit.error?.message ?? hint()}
      </Text>
    </Paper>
  );
};
