/** What the tests of untidy sites share: a release, a plan, a second writer and an independent look at a site's files. */
import { setTimeout as wait } from 'node:timers/promises';
import { run } from './platform.ts';

export const releaseOf = (product) => ({
  product,
  version: '2.0.0',
  kind: 'feature',
  title: { zh: '第二版', en: 'Second version' },
  notes: { zh: '增加 UDI', en: 'Adds the UDI' },
  from: '1.0.0',
  artefacts: [{ name: 'erp.tar', sha256: '0'.repeat(64) }],
});

export const planOf = (product, [staging, ...sites], parallel = 3) => ({
  version: 2,
  name: product,
  release: { product, version: '2.0.0' },
  risk: 'normal',
  reason: 'UDI',
  impact: 'One minute',
  select: { sites },
  rehearsal: { site: staging },
  waves: [{ name: 'all', take: { rest: true }, parallel, maxFailed: sites.length }],
});

/** The folder `upload/2025` is on "another disk". */
export const makeFolder = (home, id) =>
  run(
    'bash',
    [
      '-ec',
      `mkdir -p ${id}/upload disk/${id}; echo old | tee disk/${id}/{a,b}.pdf; cd ${id}
    echo 1.0.0 >VERSION; echo printer=3 >app.conf; echo scan >upload/c.pdf; ln -s ${home}/disk/${id} upload/2025; touch custom.sh`,
    ],
    { cwd: home },
  );

export const filesIn = (cwd) =>
  run(
    'bash',
    [
      '-ec',
      "find -L upload app.conf -type f -printf '%m %p\\n' -exec md5sum {} + | sort; readlink upload/2025",
    ],
    { cwd },
  );

/** Inserts numbered receipts on one connection, and connects again after an error, as an interface does. */
export const startMes = (connect, pauseMs = 200) => {
  const [acknowledged, refused] = [[], []];
  let isRunning = true;
  const writing = (async () => {
    let session = null;
    for (let code = 1; isRunning; code++) {
      const sentAt = Date.now();
      try {
        session ??= await connect();
        await session.query(`INSERT INTO receipt (code) VALUES ('MES-${code}')`);
        acknowledged.push({ code: `MES-${code}`, sentAt });
      } catch {
        refused.push({ sentAt, at: Date.now() });
        session?.close();
        session = null;
      }
      await wait(pauseMs);
    }
    session?.close();
  })();
  const stop = () => {
    isRunning = false;
    return writing;
  };
  return { acknowledged, refused, stop };
};
