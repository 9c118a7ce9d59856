/** The comparison on real servers and a real folder. Only the store is in memory. */

import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startErpDatabase } from '@perennial/connectors/testing/erp-databases';
import { mariadbMissing } from '@perennial/connectors/testing/mariadb';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { withShellOf } from '@perennial/connectors/upgrade/strict';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import { noCoverage } from '@perennial/domain/delivery/site-data/coverage';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { deletionsOf } from '@perennial/domain/delivery/upgrade/data/deletions';
import { lostParts } from '@perennial/domain/delivery/upgrade/loss/count';
import { losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { compareWithEarlier, recordData } from './compare-data.ts';
import { readChanges } from './read-changes.ts';

const tables = `DROP VIEW IF EXISTS notes; DROP TABLE IF EXISTS price, op_log, heap;
  CREATE TABLE price (id int PRIMARY KEY, item varchar(20), yuan int, note varchar(9), CONSTRAINT one UNIQUE (item));
  INSERT INTO price VALUES (1, 'stent', 8800, 'a'), (2, 'catheter', 120, NULL), (3, 'wire', 45, 'c');
  CREATE TABLE op_log (id int PRIMARY KEY); CREATE TABLE heap (n int); INSERT INTO heap VALUES (1), (1), (2)`;
const add = (id) => `INSERT INTO price (id) VALUES (${id});`;
const seenAs = (verdict, evidence) => ({ verdict, evidence: expect.stringMatching(evidence) });

describe.skipIf(mariadbMissing || !systemPostgres).each(databaseEngines)(
  'on %s',
  { timeout: 120_000 },
  (engine) => {
    const isPostgres = engine === 'postgresql';
    let database = {};
    const sql = (text, name = 'erp') =>
      database.sql(isPostgres ? `\\c ${name}\nSET ROLE erp; ${text}` : `USE ${name}; ${text}`);
    beforeAll(async () => {
      database = await startErpDatabase[engine]();
      database.sql(
        isPostgres
          ? "CREATE DATABASE erp2 OWNER erp; REVOKE ALL ON DATABASE erp2 FROM PUBLIC; ALTER ROLE reader LOGIN PASSWORD 'reads'; GRANT pg_read_all_data TO reader"
          : "CREATE DATABASE erp2; GRANT ALL ON erp2.* TO erp; ALTER USER reader IDENTIFIED BY 'reads'; GRANT SELECT ON erp.* TO reader",
      );
    }, 120_000);
    afterAll(() => database.stop());

    const openSite = ({ wave = 1, release, draft, coverage, isCopy, connection = 'env:OWNER' } = {}) => {
      sql(tables);
      const folder = mkdtempSync(join(tmpdir(), 'perennial-site-'));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      const data = { engine, volatile: { tables: ['op_log'] } };
      const plan = { version: 2, data, invariants: [], recipe: { migrate: [{}] } };
      const target = withShellOf(plan, journalTarget(localShell(), { folder, env: {}, secrets: [] }));
      const { url } = database;
      const secrets = {
        'env:OWNER': url,
        'env:COPY': `${url}2`,
        'env:READER': url.replace(/erp:.*@/, 'reader:reads@'),
      };
      const access = { target, deps: { allow: ['127.0.0.1'], resolveSecret: async (name) => secrets[name] } };
      const live = { ...access, connection, readOnlyConnection: 'env:READER' };
      const site = {
        plan,
        signedPlan: plan,
        hasShell: true,
        record: { upgrade: 'U-1', wave },
        coverage: { ...noCoverage, ...coverage },
        ...(isCopy ? { probed: { ...access, connection: 'env:COPY' }, production: live } : { probed: live }),
        signal: new AbortController().signal,
        leftMs: () => 100_000,
      };
      const stored = new Map();
      const readings = {
        put: async (_, name, one) => stored.set(name, JSON.parse(JSON.stringify(one))),
        get: async (_, name) => stored.get(name),
      };
      const store = {
        siteUpgrades: { readings },
        releases: { get: async () => release },
        upgrades: { warnings: async () => [{ mayChange: draft }] },
      };
      const record = (change = 'upgrade') => recordData({ store }, site, change);
      const compare = (change = 'upgrade') => compareWithEarlier({ store }, site, change);
      const after = async (statements, change) => {
        if (!stored.has('before')) await record();
        sql(statements);
        return (await compare(change)).seen;
      };
      const lost = async () => {
        const earlier = { name: 'after', reading: stored.get('after') };
        const { changes } = await readChanges(site, { earlier, rows: {}, withVolatile: true });
        return lostParts(changes.databases, { data, coverage: site.coverage });
      };
      return {
        site,
        stored,
        record,
        compare,
        after,
        lost,
        sh: (script) => execSync(script, { cwd: folder }),
      };
    };
    const rehearse = async (migration, options) => {
      const staging = openSite({ wave: 0, ...options });
      expect(await staging.after(migration)).toMatchObject({ verdict: 'passed' });
      return staging.stored.get('after').draft;
    };

    test('deletions lead the evidence and reach the signers, also a dropped volatile table', async () => {
      const migration =
        'DELETE FROM price WHERE id = 1; ALTER TABLE price ADD a int, DROP note; DROP TABLE op_log';
      const draft = await rehearse(migration);
      const { after, stored } = openSite({ draft });
      expect(await after(migration)).toMatchObject(
        seenAs('passed', /1 deleted.*op_log was dropped.*Tables read/s),
      );
      for (const allowed of [draft, {}])
        expect(deletionsOf(allowed, stored.get('before'), stored.get('after'))).toEqual({
          tables: ['op_log'],
          rows: ['price'],
          columns: ['price.note'],
          files: [],
          rehearsedRows: 1,
        });
    });

    test('an added row permits no other change, even while columns come and go', async () => {
      const migration = `ALTER TABLE price ADD a int DEFAULT 1, DROP note; ${add(4)}`;
      const draft = await rehearse(migration);
      expect(draft).toEqual({
        tables: [],
        files: [],
        objects: [],
        rowsAdded: ['price'],
        columns: ['price.a', 'price.note'],
      });
      const { after } = openSite({ draft });
      expect(await after(migration + add(5))).toMatchObject(
        seenAs('passed', /price: 2 added, 0 changed, 0 deleted/),
      );
      expect(await after('UPDATE price SET yuan = 0 WHERE id = 1')).toMatchObject(
        seenAs('failed', /1 changed.*columns: yuan\./s),
      );
      expect(await after('DELETE FROM price WHERE id = 1')).toMatchObject(
        seenAs('failed', /1 deleted.*from 3 to 4/),
      );
    });

    test('a deleted row does not permit emptying the table, and a changed value does not permit dropping the column', async () => {
      const draft = await rehearse('DELETE FROM heap WHERE n = 2; UPDATE price SET yuan = 1 WHERE id = 1');
      expect(draft).toMatchObject({ rowsDeleted: ['heap'], rowsChanged: ['price.yuan'], columns: [] });
      const { after } = openSite({ draft });
      expect(await after('DELETE FROM heap WHERE n = 1')).toMatchObject(seenAs('passed', /2 deleted/));
      expect(await after('DELETE FROM heap; ALTER TABLE price DROP yuan')).toMatchObject(
        seenAs('failed', /3 deleted.*yuan/s),
      );
    });

    test('a deletion beyond the drafted limit names that limit', async () => {
      const draft = await rehearse('DELETE FROM heap WHERE n = 2');
      expect(draft.deletionLimits).toEqual([{ table: 'heap', rows: 2, percent: 2 }]);
      expect(await openSite({ draft }).after('DELETE FROM heap')).toMatchObject(
        seenAs('failed', /limit for deletions from heap is 2 rows or 2%/),
      );
    });

    test('a lost listing is no proof', async () => {
      const { record, sh, after } = openSite({ draft: { rowsAdded: ['price'] } });
      await record();
      sh('rm -r .perennial/listings');
      expect(await after(add(4))).toMatchObject(seenAs('inconclusive', /Only the row counts/));
    });

    test('a release that declares only tables gets a draft of its objects, which never covers the customer’s own', async () => {
      const release = { mayChange: { tables: ['price'] } };
      const migration =
        'DELETE FROM price; ALTER TABLE price DROP CONSTRAINT one; CREATE INDEX cost ON price (yuan)';
      const draft = await rehearse(migration, { release });
      expect(draft).toMatchObject({
        tables: [],
        objects: ['key price.one'],
        definitions: ['key price.cost'],
      });
      const sound = openSite({ release, draft });
      expect(await sound.after(migration)).toMatchObject({ verdict: 'passed' });
      expect(await sound.after('CREATE VIEW notes AS SELECT 1 AS n')).toMatchObject(
        seenAs('failed', /View notes was created/),
      );
      expect(await openSite({ release }).after(migration)).toMatchObject(seenAs('passed', /No rehearsal/));
      const own = openSite({ release, draft, coverage: { ownObjects: ['key price.one'] } });
      release.mayChange.objects = ['*'];
      expect(await own.after(migration)).toMatchObject(seenAs('failed', /Only this customer/));
      release.mayChange.objects = ['key price.one'];
      expect(await own.after('')).toMatchObject({ verdict: 'passed' });
    });

    test('a view must still run, unless it was broken before', async () => {
      const { after, record } = openSite({ wave: 0 });
      sql(
        isPostgres
          ? "CREATE FUNCTION top() RETURNS text LANGUAGE sql AS 'SELECT max(note) FROM price'; CREATE VIEW notes AS SELECT top()"
          : 'CREATE VIEW notes AS SELECT note FROM price',
      );
      expect(await after('ALTER TABLE price DROP note')).toMatchObject(
        seenAs('failed', /View notes no longer runs/),
      );
      await record();
      expect(await after('')).toMatchObject({ verdict: 'passed' });
    });

    test('a trigger or routine that uses a removed column fails, and dynamic SQL warns', async () => {
      const { after } = openSite({ wave: 0 });
      const routine = (name, body) =>
        `CREATE ${isPostgres ? '' : 'DEFINER = erp'} PROCEDURE ${name}() ${isPostgres ? `LANGUAGE plpgsql AS $$BEGIN ${body}; END$$` : body};`;
      sql(`${routine('built', `EXECUTE ${isPostgres ? '' : 'IMMEDIATE'} 'SELECT n FROM heap'`)} ${routine('free', 'UPDATE price SET yuan = 0')}
        ${isPostgres ? 'CREATE FUNCTION fix() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.yuan = 1; RETURN NEW; END$$;' : ''}
        CREATE TRIGGER fix BEFORE UPDATE ON price FOR EACH ROW ${isPostgres ? 'EXECUTE FUNCTION fix()' : 'SET NEW.yuan = 1'}`);
      onTestFinished(() => sql('DROP PROCEDURE built; DROP PROCEDURE free'));
      expect(await after('DROP TABLE heap')).toMatchObject({
        ...seenAs('passed', /built.* may still use heap.*were not run/s),
        warning: true,
      });
      expect(await after('ALTER TABLE price RENAME COLUMN yuan TO cost')).toMatchObject(
        seenAs('failed', /Routine free\S* still uses price.yuan.*Trigger price.fix still uses/s),
      );
    });

    test('a loss names the values of a new column, and is counted although another database is missing', async () => {
      const { site, after, lost } = openSite({ coverage: { databases: ['erp', 'erp2'] } });
      sql(tables, 'erp2');
      await after('');
      sql('ALTER TABLE price ADD shelf int, ADD unused int; UPDATE price SET shelf = 1 WHERE id = 1', 'erp2');
      site.probed.deps.resolveSecret = async () => `${database.url}_dropped`;
      expect(lossLines({ ...(await lost()), unknown: [] })[0].message).toBe(
        'All values in the new columns of erp2/price (shelf), in up to 3 rows.',
      );
    });

    test('a restore may raise a counter, but not lower it', async () => {
      const counter = (n) =>
        isPostgres ? `ALTER SEQUENCE lot_id_seq RESTART ${n}` : `ALTER TABLE lot AUTO_INCREMENT = ${n}`;
      const { after } = openSite();
      sql(counter(50));
      expect(await after(counter(60), 'restore')).toMatchObject(seenAs('passed', /equals/));
      expect(await after(counter(49), 'restore')).toMatchObject(seenAs('failed', /Counter lot.* went back/));
    });

    test('a restore that leaves another view text or hold state is not verified, and one that loses a view fails', async () => {
      const { record, compare, after } = openSite();
      sql('CREATE VIEW notes AS SELECT 1 AS n');
      await record();
      sql(
        `CREATE OR REPLACE VIEW notes AS SELECT 2 AS n; ${isPostgres ? 'GRANT CONNECT ON DATABASE erp TO stock' : 'ALTER EVENT purge_log DISABLE'}`,
      );
      expect((await compare('restore')).comparison).toMatchObject(
        seenAs('inconclusive', /event states.*read differently/s),
      );
      expect(await after('DROP VIEW notes', 'restore')).toMatchObject(
        seenAs('failed', /View notes was dropped/),
      );
    });

    test('undoing a migration may remove what it added', async () => {
      const { record, compare } = openSite({ draft: { rowsAdded: ['price'], definitions: ['view notes'] } });
      sql(`${add(4)} CREATE VIEW notes AS SELECT 1 AS n`);
      await record('undo-live');
      sql('DELETE FROM price WHERE id = 4; DROP VIEW notes');
      expect((await compare('undo-live')).comparison.verdict).toBe('passed');
    });

    test('an account set that lacks the migration’s new column fails the upgrade', async () => {
      const { after } = openSite({
        coverage: { databases: ['erp', 'erp2'] },
        draft: { columns: ['price.udi'] },
      });
      // An account set has most of the first database's columns.
      sql(`${tables}; CREATE TABLE lot (id int, name text)`, 'erp2');
      onTestFinished(() => sql('DROP TABLE lot', 'erp2'));
      expect(await after('ALTER TABLE price ADD udi int')).toMatchObject(
        seenAs('failed', /old schema: erp2/),
      );
      sql('ALTER TABLE price ADD udi int', 'erp2');
      expect((await after('')).verdict).toBe('passed');
    });

    test('one draft serves every database, and configuration files are compared', async () => {
      const coverage = { databases: ['erp', 'erp2'], files: ['app.conf'] };
      const { after, sh } = openSite({
        coverage,
        draft: { rowsAdded: ['price'], tables: ['erp/heap'], objects: [] },
      });
      sql(tables, 'erp2');
      sh('echo 1 >app.conf');
      expect(await after(add(4))).toMatchObject({
        ...seenAs('passed', /Unchanged databases: erp2/),
        warning: true,
      });
      sql(`${add(4)} INSERT INTO op_log VALUES (1)`, 'erp2');
      const sound = await after('DELETE FROM heap');
      expect([sound.verdict, sound.warning]).toEqual(['passed', undefined]);
      sql('DELETE FROM heap', 'erp2');
      sh('echo 2 >app.conf');
      expect(await after('')).toMatchObject(seenAs('failed', /erp2\/heap.*app\.conf/s));
    });

    test('a late rollback counts rows, objects and volatile rows, but not the end of the hold', async () => {
      const { after, lost } = openSite();
      await after(
        isPostgres ? 'REVOKE CONNECT ON DATABASE erp FROM reader' : 'ALTER EVENT purge_log DISABLE',
      );
      sql(isPostgres ? 'GRANT CONNECT ON DATABASE erp TO reader' : 'ALTER EVENT purge_log ENABLE');
      sql('INSERT INTO op_log VALUES (1)');
      expect(losesData({ ...(await lost()), unknown: [] })).toBe(false);
      sql(
        `${[4, 5, 6].map(add).join('')} DELETE FROM price WHERE id < 3; UPDATE price SET yuan = 1; CREATE VIEW notes AS SELECT 1 AS n`,
      );
      expect(await lost()).toMatchObject({
        tables: [{ name: 'price', counts: { added: 3, changed: 1, deleted: 2 } }],
        objects: [{ type: 'view', name: 'notes', change: 'added' }],
        volatile: [{ name: 'op_log', counts: { added: 1 } }],
      });
    });

    test('a large table is counted by groups, unless its rows are declared', async () => {
      const draft = {};
      const { after, record } = openSite({ draft });
      sql(
        `INSERT INTO price (id) SELECT * FROM ${isPostgres ? 'generate_series(10, 100010)' : 'seq_10_to_100010'}`,
      );
      const writes = (id) =>
        `${add(id + 4)} DELETE FROM price WHERE id = ${id}; UPDATE price SET yuan = ${id} WHERE id = 77`;
      expect(await after(writes(1))).toMatchObject(
        seenAs('failed', /at least 1 added, 1 changed and 1 deleted/),
      );
      draft.rowsAdded = ['price'];
      await record();
      expect(await after(writes(2))).toMatchObject(seenAs('failed', /price: 1 added, 1 changed, 1 deleted/));
    });

    test('a scratch rehearsal must change the copy, and not production', async () => {
      const release = { migrations: [] };
      const { after } = openSite({ wave: 0, isCopy: true, release });
      sql(tables, 'erp2');
      expect(await after("INSERT INTO lot (name) VALUES ('by a user')")).toMatchObject({
        verdict: 'passed',
        warning: true,
      });
      release.migrations.push({ id: 'udi' });
      expect(await after('')).toMatchObject(seenAs('failed', /changed nothing/));
      sql(add(4), 'erp2');
      expect(await after('')).toMatchObject({ verdict: 'passed' });
      expect(await after('ALTER TABLE price ADD udi int')).toMatchObject(
        seenAs('failed', /Production’s schema.*price\.udi/s),
      );
    });

    test('a reading of an older release is compared by its method', async () => {
      const { site, stored, after } = openSite({ draft: { rowsAdded: ['price'], objects: [] } });
      const read = await callTool(site, { tool: 'tables', keys: [], timeoutMs: 60_000 });
      stored.set('before', { ...read, at: 1, failures: [], gaps: [] });
      expect(await after('', 'restore')).toMatchObject(seenAs('passed', /equals.*older agent/s));
      expect(await after(add(4))).toMatchObject({
        ...seenAs('passed', /Only the row counts/),
        warning: true,
      });
      expect(await after('DELETE FROM price WHERE id < 3')).toMatchObject({ verdict: 'failed' });
    });

    if (isPostgres) return;

    test('files behind an undecided link fail an upgrade, but only leave a late rollback unverified', async () => {
      const { site, sh, record, compare } = openSite();
      site.plan.data.folders = ['upload'];
      sh('mkdir upload nas; ln -s ../nas upload/2019; touch nas/a');
      await record();
      sh('echo 1 | tee nas/a nas/b');
      for (const change of ['upgrade', 'restore'])
        expect((await compare(change)).seen.verdict).toBe('failed');
      site.record.rollback = { fromService: true };
      expect(await compare('restore')).toMatchObject({
        seen: { verdict: 'passed', warning: true },
        comparison: seenAs('inconclusive', /^Not restored.*2019\/a.*2019\/b/),
      });
    });

    test('a routine that may not be read gets a warning if something was removed', async () => {
      const { after } = openSite({ wave: 0 });
      sql('CREATE PROCEDURE secret() SELECT n FROM heap');
      onTestFinished(() => sql('DROP PROCEDURE secret'));
      expect(await after('DROP TABLE heap')).toMatchObject({
        ...seenAs('passed', /secret may still use heap/),
        warning: true,
      });
    });

    test('a snapshot that rounds FLOAT lets users back, but is not verified', async () => {
      const { after, compare } = openSite();
      sql('ALTER TABLE heap ADD f float DEFAULT 123456.75');
      expect(await after('UPDATE heap SET f = 123457')).toMatchObject({ verdict: 'failed' });
      expect(await compare('restore')).toMatchObject({
        seen: { verdict: 'passed', warning: true },
        comparison: seenAs('inconclusive', /rounded FLOAT values in heap \(f\)/),
      });
      expect(await after('UPDATE heap SET f = 1', 'restore')).toMatchObject({ verdict: 'failed' });
    });

    test('what the account may not see is stated, and blocks nothing', async () => {
      expect(await openSite({ connection: 'env:READER' }).after('')).toMatchObject(
        seenAs('passed', /lacks.*TRIGGER/),
      );
    });
  },
);
