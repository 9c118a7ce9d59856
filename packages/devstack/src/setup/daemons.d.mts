export type DaemonKey =
  | 'temporal'
  | 'mongodb'
  | 'postgres'
  | 'mysql'
  | 'mysqlClient'
  | 'oldestMysql'
  | 'newestMysql'
  | 'mongoTools'
  | 'seaweedfs'
  | 'helm'
  | 'kubernetes'
  | 'etcd'
  | 'compose'
  | 'caddy'
  | 'store';
export type DaemonPin = {
  name: string;
  version: string;
  binary: string;
  /** The argument that prints its version. Default: `--version`. */
  versionArg?: string;
  wheel?: { requirements: string; platforms: Record<string, string[]> };
  /** `sha256` by platform; on other platforms only the version is pinned. `with`: packages of the same version. */
  conda?: { name: string; with?: string[]; sha256: Record<string, string> };
  remedy: string;
};
export const daemons: Record<DaemonKey, DaemonPin>;
export function daemonDir(root: string, key: DaemonKey): string;
export function daemonBinary(root: string, key: DaemonKey): string;
