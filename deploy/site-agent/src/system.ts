/** Returns what may not work on this machine. The agent still starts, because it may only run checks. */
export const systemWarnings = (platform: string, nodeVersion: string): string[] => {
  const major = Number.parseInt(nodeVersion, 10);
  if (platform === 'win32')
    return [
      ...(major < 22 ? [`The site agent needs Node 22 or newer, but this is Node ${nodeVersion}.`] : []),
      'On Windows the site agent runs probes only. Scripts, built-in backups and drills need Linux.',
    ];
  return [
    ...(major < 26
      ? [
          `The site agent needs Node 26, but this is Node ${nodeVersion}. Node 26 needs glibc 2.28, which CentOS 7 lacks.`,
        ]
      : []),
    ...(platform === 'linux' ? [] : [`Upgrades and drills need Linux, but this is ${platform}.`]),
  ];
};
