/** What a process uses, from Linux's /proc. */
import { readFileSync } from 'node:fs';

const read = (pid: number | undefined, file: string): string => readFileSync(`/proc/${pid}/${file}`, 'utf8');

const megabytes = (text: string, field: string): number =>
  Number(new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(text)?.[1]) / 1_024;

export const peakMb = (pid: number | undefined): number => megabytes(read(pid, 'status'), 'VmHWM');

export const residentMb = (pid: number | undefined): number => megabytes(read(pid, 'status'), 'VmRSS');

/** Divides each shared page among its processes, so that the figures of several can be added up. */
export const proportionalMb = (pid: number): number => megabytes(read(pid, 'smaps_rollup'), 'Pss');

/** User and system time of all threads. */
export const cpuMs = (pid: number | undefined): number => {
  const [user, system] = read(pid, 'stat').split(') ')[1]?.split(' ').slice(11, 13) ?? [];
  return (Number(user) + Number(system)) * 10;
};

/** The process and its descendants. */
export const familyOf = (pid: number): number[] => [
  pid,
  ...read(pid, `task/${pid}/children`).split(' ').filter(Boolean).map(Number).flatMap(familyOf),
];

/** Runs `work`, and returns the CPU time that each named process used meanwhile. */
export const cpuDuring = async (
  pids: Record<string, number>,
  work: () => Promise<unknown>,
): Promise<Record<string, number>> => {
  const before = Object.entries(pids).map(([name, pid]) => ({ name, pid, ms: cpuMs(pid) }));
  await work();
  return Object.fromEntries(before.map(({ name, pid, ms }) => [name, cpuMs(pid) - ms]));
};
