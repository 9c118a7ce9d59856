/** A disk that can be filled: a tmpfs in a private mount namespace. It needs no root, and vanishes with this process. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, open, rm } from 'node:fs/promises';
import type { ChildSpec } from '@perennial/devstack/process/supervised';

export type SmallDisk = {
  /** Makes the program see the disk. */
  mountFor: (spec: ChildSpec) => ChildSpec;
  fill: () => Promise<void>;
  free: () => Promise<void>;
  close: () => void;
};

export const openSmallDisk = async (folder: string): Promise<SmallDisk> => {
  await mkdir(folder, { recursive: true });
  const script = 'mount -t tmpfs -o size=2g tmpfs "$0" && echo mounted && exec cat';
  const holder = spawn('unshare', ['--user', '--map-root-user', '--mount', 'sh', '-c', script, folder], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  await Promise.race([once(holder.stdout, 'data'), once(holder, 'exit')]);
  if (holder.exitCode !== null)
    throw new Error('Failed to mount a small disk. This test needs Linux with user namespaces enabled.');
  const filler = `/proc/${holder.pid}/root${folder}/filler`;
  return {
    mountFor: (spec) => ({
      ...spec,
      command: 'nsenter',
      args: [
        `--target=${holder.pid}`,
        '--user',
        '--mount',
        '--preserve-credentials',
        spec.command,
        ...spec.args,
      ],
    }),
    fill: async () => {
      await using file = await open(filler, 'w');
      const block = Buffer.alloc(8 << 20);
      try {
        for (;;) await file.write(block);
      } catch (error) {
        if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
      }
    },
    free: () => rm(filler),
    close: () => void holder.stdin.end(),
  };
};
