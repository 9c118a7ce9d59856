/** Returns why the agent may not work on this machine. It still starts, because it may only run checks. */
export const systemWarnings = (platform: string, nodeVersion: string): string[] => [
  ...(Number.parseInt(nodeVersion, 10) < 24
    ? [
        `The site agent needs Node 24, but this is Node ${nodeVersion}. Node 24 needs glibc 2.28, which CentOS 7 lacks.`,
      ]
    : []),
  ...(platform === 'linux' ? [] : [`Upgrades and drills need Linux, but this is ${platform}.`]),
];
