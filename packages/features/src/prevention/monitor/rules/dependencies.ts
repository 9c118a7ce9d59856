import type { MonitorSettings } from '@perennial/domain/prevention/availability/rules';

type Node = { id: string; settings: Pick<MonitorSettings, 'dependsOn'> };

/** What a monitor depends on, directly or not, the nearest first. It includes itself only in a cycle. */
export const ancestorsOf = <N extends Node>(monitors: readonly N[], { settings }: Node): N[] => {
  const ids = new Set(settings.dependsOn);
  const found: N[] = [];
  for (const id of ids) {
    const parent = monitors.find((one) => one.id === id);
    if (!parent) continue;
    found.push(parent);
    for (const next of parent.settings.dependsOn) ids.add(next);
  }
  return found;
};
