/** What everybody can do without us: one database's COPY into another's, and one row at a time. Imports nothing of ours. */
import { execFile, spawn } from 'node:child_process';
import pg from 'pg';

export type Pipe = {
  /** As somebody would call it. */
  name: string;
  id: string;
  from: (source: string, table: string) => [program: string, ...args: string[]];
};

/** What everybody takes who has a pg_dump that the server lets in. */
const dumped: Pipe = {
  name: 'pg_dump | psql',
  id: 'pg_dump_rate',
  from: (source, table) => ['pg_dump', '--data-only', `--table=${table}`, source],
};

const copied: Pipe = {
  name: 'COPY out | COPY in',
  id: 'pipe_rate',
  from: (source, table) => ['psql', '-q', source, '-c', `COPY ${table} TO STDOUT`],
};

const majorOfPgDump = (): Promise<number | undefined> =>
  new Promise((resolve) => {
    execFile('pg_dump', ['--version'], (error, said) => {
      const major = /\(PostgreSQL\) (\d+)/.exec(said)?.[1];
      resolve(error || major === undefined ? undefined : Number(major));
    });
  });

const majorOfServer = async (connectionString: string): Promise<number> => {
  const client = new pg.Client({ connectionString });
  await client.connect();
  try {
    const { rows } = await client.query<{ server_version_num: string }>('SHOW server_version_num');
    return Math.floor(Number(rows[0]?.server_version_num) / 10_000);
  } finally {
    await client.end();
  }
};

/** `why`: what keeps pg_dump from being it; it refuses servers that are newer than itself. */
export const choosePipe = async (source: string): Promise<{ pipe: Pipe; why?: string }> => {
  const [tool, server] = [await majorOfPgDump(), await majorOfServer(source)];
  if (tool === undefined) return { pipe: copied, why: 'there is no pg_dump here' };
  if (tool < server)
    return { pipe: copied, why: `pg_dump ${tool} is older than the server, which is ${server}` };
  return { pipe: dumped };
};

/** Seconds until the other end has taken everything in. */
export const runPipe = (pipe: Pipe, source: string, target: string, table: string): Promise<number> =>
  new Promise((resolve, reject) => {
    const began = performance.now();
    const [program, ...args] = pipe.from(source, table);
    const out = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const wanted = pipe === dumped ? [] : ['-c', `COPY ${table} FROM STDIN`];
    const into = spawn('psql', ['-q', '-v', 'ON_ERROR_STOP=1', target, ...wanted], {
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    out.once('error', reject);
    into.once('error', reject);
    out.stdout.pipe(into.stdin);
    const ends = [out, into].map((child) => new Promise<number | null>((ended) => child.once('exit', ended)));
    void Promise.all(ends).then((codes) =>
      codes.every((code) => code === 0)
        ? resolve((performance.now() - began) / 1000)
        : reject(new Error(`${pipe.name} ended with ${codes.join(' and ')}`)),
    );
  });

/** Rows per second of one INSERT for each row, over the first `rows`. */
export const rowAtATime = async (
  source: string,
  target: string,
  table: string,
  rows: number,
): Promise<number> => {
  const [from, to] = [
    new pg.Client({ connectionString: source }),
    new pg.Client({ connectionString: target }),
  ];
  await Promise.all([from.connect(), to.connect()]);
  try {
    const { rows: all } = await from.query<unknown[]>({
      text: `SELECT * FROM ${table} ORDER BY id LIMIT ${rows}`,
      rowMode: 'array',
    });
    const places = (all[0] ?? []).map((_, i) => `$${i + 1}`).join(', ');
    const began = performance.now();
    for (const row of all) await to.query(`INSERT INTO ${table} VALUES (${places})`, [...row]);
    return all.length / ((performance.now() - began) / 1000);
  } finally {
    await Promise.all([from.end(), to.end()]);
  }
};
