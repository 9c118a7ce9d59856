/** A small PostgreSQL primary that pgBackRest backs up, for drills. It needs Debian's `pgbackrest` and `postgresql-15`. */
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const binaries = '/usr/lib/postgresql/15/bin';

export const canRunBackupSite = (): boolean =>
  existsSync('/usr/bin/pgbackrest') && existsSync(`${binaries}/postgres`);

const schema = `
  CREATE TABLE heartbeat (at timestamptz NOT NULL DEFAULT clock_timestamp());
  CREATE TABLE lot (id integer PRIMARY KEY, quantity integer NOT NULL);
  INSERT INTO lot SELECT n, n % 50 FROM generate_series(1, 500) n;
  INSERT INTO heartbeat DEFAULT VALUES`;

const run = promisify(execFile);

export type BackupSite = Awaited<ReturnType<typeof startBackupSite>>;

/** The primary listens on a socket in `folder` only. It has one full backup when this returns. */
export const startBackupSite = async () => {
  // Not the system's temporary folder, whose path may be too long for a socket.
  const folder = await mkdtemp('/tmp/backup-site-');
  // PostgreSQL refuses to run as root.
  const isRoot = userInfo().uid === 0;
  const asOwner = isRoot ? ['setpriv', '--reuid=postgres', '--regid=postgres', '--init-groups'] : ['env'];
  const sh = async (script: string, ...args: string[]): Promise<string> => {
    const [program = '', ...before] = asOwner;
    const env = {
      PATH: `${binaries}:/usr/bin:/bin`,
      PGHOST: folder,
      PGUSER: 'postgres',
      PGBACKREST_CONFIG: `${folder}/primary.conf`,
      PGBACKREST_STANZA: 'erp',
    };
    return (
      await run(program, [...before, 'sh', '-ec', script, 'sh', ...args], { cwd: folder, env })
    ).stdout.trim();
  };
  const sql = (query: string): Promise<string> => sh('psql -XAtq -v ON_ERROR_STOP=1 -c "$1"', query);

  const [repository, mirror] = [join(folder, 'repo'), join(folder, 'mirror')];
  const cipher = 'repo1-cipher-type=aes-256-cbc\nrepo1-cipher-pass=demo';
  const files = {
    'primary.conf': `[global]\nrepo1-path=${repository}\n${cipher}\nrepo1-retention-full=2\nrepo1-bundle=y\ncompress-type=lz4\nstart-fast=y
log-level-file=off\nlock-path=${folder}/locks\n[erp]\npg1-path=${folder}/data\npg1-socket-path=${folder}\npg1-user=postgres\n`,
    'drill.conf': `[global]\nrepo1-path=${mirror}\n${cipher}\n`,
    'server.conf': `listen_addresses = ''\nunix_socket_directories = '${folder}'\nfsync = off\nshared_buffers = 16MB\narchive_mode = on
archive_command = 'pgbackrest --config=${folder}/primary.conf --stanza=erp archive-push %p'\n`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o644 });
  await run(
    'sh',
    ['-ec', `chmod 755 . && mkdir -m 1777 scratch && mkdir target${isRoot ? ' && chown postgres .' : ''}`],
    { cwd: folder },
  );

  /** A read-only copy stands for the read-only mount that a real site gives to drills. */
  const publish = () =>
    sh('[ ! -d mirror ] || chmod -R u+w mirror; rm -rf mirror; cp -a repo mirror; chmod -R a+rX,a-w mirror');

  const stop = async (): Promise<void> => {
    await sh(
      '[ ! -e data/postmaster.pid ] || pg_ctl -D data -m immediate stop; [ ! -d mirror ] || chmod -R u+w mirror',
    );
    await rm(folder, { recursive: true, force: true });
  };

  const site = {
    folder,
    repository,
    mirror,
    sql,
    stop,
    /** The site's script target. The worker's PERENNIAL_SITE_FOLDERS must include its folder. */
    target: {
      kind: 'script',
      folder: join(folder, 'target'),
      env: { PGHOST: folder, PGUSER: 'postgres', PGDATABASE: 'postgres' },
    } as const,
    /** The body of `PUT /v1/sites/{id}/backup-policy`. */
    policy: {
      rpo: '15m',
      rto: '1h',
      maxBackupAge: '26h',
      retentionDays: 14,
      stanza: 'erp',
      drill: {
        config: join(folder, 'drill.conf'),
        scratch: join(folder, 'scratch'),
        binaries,
        database: 'postgres',
        ...(isRoot && { runAs: 'nobody' }),
        heartbeat: { query: 'SELECT max(at) FROM heartbeat', every: '1m' },
        checks: [
          { id: 'lots', name: '批次完整 All lots are there', query: 'SELECT count(*) = 500 FROM lot' },
        ],
      },
    },
    /** The body of `POST /v1/sites/{id}/backups`. */
    info: async (): Promise<unknown> => JSON.parse(await sh('pgbackrest info --output=json')),
    backUp: async (): Promise<void> => {
      await sh('pgbackrest --type=full backup');
      await publish();
    },
    /** Writes a heartbeat and returns its time. A drill finds it only after `archive`. */
    beat: async (): Promise<number> =>
      Number(
        await sql('INSERT INTO heartbeat DEFAULT VALUES RETURNING floor(1000 * extract(epoch FROM at))'),
      ),
    archive: async (): Promise<void> => {
      await sh('pgbackrest check');
      await publish();
    },
    /** Overwrites bytes of the newest backup or WAL file, as drills see it. `archive` and `backUp` undo that. */
    damage: async (what: 'backup' | 'archive' = 'backup'): Promise<void> => {
      const root = join(mirror, what, 'erp');
      const names = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) =>
        /^\d.*(bundle\/1|\.lz4)$/.test(name),
      );
      const file = join(root, names.toSorted().at(-1) ?? '');
      const at = String(Math.floor(statSync(file).size / 2));
      await sh(
        'chmod u+w "$1"; printf damaged-damaged | dd of="$1" bs=1 seek="$2" conv=notrunc; chmod u-w "$1"',
        file,
        at,
      );
    },
  };

  try {
    await sh(
      'initdb -D data -U postgres -A trust -E UTF8 --no-locale --no-sync --wal-segsize=1; cat server.conf >>data/postgresql.conf',
    );
    await sh('pg_ctl -D data -l server.log -w start; pgbackrest stanza-create');
    await sql(schema);
    await site.backUp();
  } catch (error) {
    await stop();
    throw error;
  }
  return site;
};
