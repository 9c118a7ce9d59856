/** Data and definitions that are valid in MySQL arrive with their meaning, from an unedited draft. */
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { disproofs, goLive } from './testing/go-live.ts';
import { onMysqlServers } from './testing/mysql-servers.ts';
import { aPostgres, type DraftedRun, draftedRun } from './testing/target-world.ts';
import { findingsOf } from './testing/validate.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const notesOf = ({ plan }: DraftedRun): string => plan.createTarget?.notes?.join('\n') ?? '';
const bytes = (text: string, charset = 'gbk'): string =>
  `cast(convert('${text}' using ${charset}) as binary)`;

const replicateBack = async (run: DraftedRun): Promise<void> => {
  expect(await run.step('applyReverse', 'checkReverse', 'verifyReverse')).toEqual([]);
  expect(await disproofs(run)).toEqual([]);
};

onMysqlServers((aSource, isMariadb) => {
  const drafted = async (script: string, target = '') => {
    const [from, to] = [await aSource(script), await aPostgres(postgres, target)];
    return { from, to, run: await draftedRun(from, to) };
  };

  test('generated columns, checks and defaults keep their results', async () => {
    const { from, to, run } = await drafted(`
      create table label (id int primary key, caption varchar(20) character set gbk, print_width int as (length(caption)) stored);
      insert into label (id, caption) values (1, '无菌导管'), (2, 'A1');
      create table inspection (id int primary key, defects int not null, verdict varchar(20) as (if(defects = 0, '合格', '不合格')) stored);
      insert into inspection (id, defects) values (1, 0), (2, 3);
      create table part (id int primary key, sterile varchar(1) check (sterile in ('Y', 'N'))) collate utf8mb4_general_ci;
      insert into part values (1, 'y'), (2, 'N');
      create table review (id int primary key, result varchar(10) check (result in ('通过', '退回')), remark text default ('无'));
      insert into review (id) values (1);
      create table odd (id int primary key, 状态 varchar(9) default '𠮷?' check (状态 in ('𠮷?', 'it''s', 'a\\\\b')),
        b varbinary(4) default x'00ff41', f float default 1.2345678, due date default (curdate() + interval 1 day), u char(36) default (uuid()))`);
    expect(await findingsOf(run.plan, [from, to], 'target.expression')).toEqual([]);
    expect(await run.rehearse()).toEqual([]);
    await goLive(run);
    await to.sql(`insert into review (id, result) values (2, '通过'); insert into review (id) values (3); insert into part values (3, 'n');
      insert into label (id, caption) values (3, '导管A'); insert into odd (id) values (1); insert into odd (id, 状态) values (2, 'IT''S'), (3, 'a\\b')`);
    for (const sql of ["part values (4, 'x')", "review values (4, '待定')", "odd values (4, 'its')"])
      await expect(to.sql(`insert into ${sql}`)).rejects.toThrow('check constraint');
    expect(await to.sql('select 状态, b, f from odd where id = 1')).toEqual(['𠮷?|\\x00ff41|1.2345678']);
    await replicateBack(run);
    for (const { sql } of [from, to]) {
      expect(await sql('select print_width from label order by id')).toEqual(['8', '2', '5']);
      expect(await sql('select verdict from inspection order by id')).toEqual(['合格', '不合格']);
      expect(await sql('select sterile from part order by id')).toEqual(['y', 'N', 'n']);
      expect(await sql('select result, remark from review order by id')).toEqual([
        'NULL|无',
        '通过|无',
        'NULL|无',
      ]);
    }
  });

  test('definitions that PostgreSQL lacks do not stop the application or reverse replication', async () => {
    const { from, to, run } = await drafted(`
      create table t (id serial, qty int, net decimal(9,1) as (qty * 0.25) stored, tax decimal(9,3) as (net * 0.13) stored,
        hash char(32) as (md5(qty)) stored ${isMariadb ? '' : 'not null'}, level tinyint(1) default 2, pad char(4), lot varchar(4) check (lot regexp '^L'),
        state enum('a', 'b') check (state <> 'B'), raw binary(2) not null default 'a', mark varchar(2) not null default '?') auto_increment = 1000`);
    await goLive(run);
    expect(
      await to.sql("insert into t (qty, pad) values (1, 'x ') returning id, tax, level, raw, mark"),
    ).toEqual(['1000|0.039|2|\\x6100|?']);
    await expect(to.sql("update t set state = 'b'")).rejects.toThrow('check constraint');
    await replicateBack(run);
    expect(await from.sql('select tax, length(hash) from t')).toEqual(['0.039|32']);
    await to.sql("update t set lot = 'x'");
    expect(await run.step('applyReverse', 'checkReverse')).toEqual([
      'checkReverse failed',
      expect.stringContaining('1 rows'),
    ]);
  });

  test('the draft drops a translation that disagrees on a boundary value or on a real row', async () => {
    const { from, to, run } = await drafted(`
      create table t (id int primary key, wide varchar(9) character set utf16, size int as (length(wide)) stored,
        word varchar(9) collate utf8mb4_unicode_ci, constraint spelled check (word = 'strasse'), constraint filled check (word <> ''));
      insert into t (id, word) values (1, 'straße')`);
    expect(notesOf(run)).toContain('same results as the source: t.size, t.spelled (CHECK).');
    expect(await findingsOf(run.plan, [from, to], 'target.expression')).toEqual([
      'notice: The target lacks these checks of the source: t.spelled.',
      'notice: The target lacks these formulas of generated columns of the source: t.size.',
    ]);
  });

  test('an existing target that behaves differently is reported with an example', async () => {
    const { from, to, run } = await drafted(
      `create table t (id int primary key, qty int default 1, ok char(1) default 'Y', grade varchar(1), tax decimal(14,2) as (qty * 0.17) stored,
         at datetime default current_timestamp, constraint amount check (qty between 0 and 9), constraint graded check (grade in ('A', 'B')))`,
      `create table t (id int primary key, qty int default 0 check (qty >= 0) check (qty < 10), ok boolean default true, grade text check (grade in ('A', 'B')),
         tax numeric(14,2) generated always as (qty * 0.13) stored, at timestamptz default now())`,
    );
    expect(await findingsOf(run.plan, [from, to], 'target.expression')).toEqual([
      'notice: The default of t.qty differs: the source gives 1, the target 0.',
      'notice: The generated column t.tax differs: the source gives 0.17, the target 0.13 for qty = 1.',
      "notice: The check t.graded differs: the source gives true, the target false for grade = 'a'.",
    ]);
  });

  test('latin1 columns are read, captured and written back in the encodings that they hold', async () => {
    const { from, to, run } = await drafted(`
      create table warehouse (id int primary key, name varchar(40) default x'cede') character set latin1;
      insert into warehouse values (1, ${bytes('成品仓库')}), (2, ${bytes('原料仓库')});
      create table unit (code varchar(9) primary key, web varchar(20), maker varchar(20), mixed varchar(20), sex enum(x'c4d0', x'c5ae')) character set latin1;
      insert into unit values (${bytes('箱')}, ${bytes('纸箱', 'utf8mb4')}, 'Müller', ${bytes('导管')}, 1),
        (${bytes('台')}, null, 'Größe', ${bytes('导管', 'utf8mb4')}, 2), (${bytes('盒')}, null, null, ${bytes('针头')}, 1)`);
    expect(run.plan.source).toMatchObject({
      encoding: 'gbk',
      columnEncodings: { 'unit.web': ['utf-8'], 'unit.maker': ['latin1'], 'unit.mixed': ['gbk', 'utf-8'] },
    });
    await goLive(run, async () => {
      await from.sql(
        `delete from unit where code = ${bytes('盒')}; update unit set web = 'x' where code = ${bytes('台')}`,
      );
      expect(await run.step('applyDelta')).toEqual([]);
      expect(await to.sql('select * from unit order by maker')).toEqual([
        '台|x|Größe|导管|女',
        '箱|纸箱|Müller|导管|男',
      ]);
    });
    await to.sql(
      "insert into warehouse values (3); update unit set web = '无', maker = 'é' where code = '箱'",
    );
    expect(await to.sql('select name from warehouse order by id')).toEqual(['成品仓库', '原料仓库', '无']);
    await replicateBack(run);
    expect(
      await from.sql('select hex(name), hex(web), hex(maker) from warehouse, unit where id = 3 and sex = 1'),
    ).toEqual(['CEDE|E697A0|E9']);
  });

  test('one GBK value after thousands of Western ones is found, and never loaded garbled', async () => {
    const { from, to, run } = await drafted(`
      create table t (id int auto_increment primary key, name varchar(40)) character set latin1;
      insert into t (name) values ('Müller'); ${"insert into t (name) select concat('Käse ', id) from t;".repeat(13)}`);
    await from.sql(`insert into t (name) values (${bytes('个')})`);
    expect((await draftedRun(from, to)).plan.source).toMatchObject({
      columnEncodings: { 't.name': ['latin1', 'gbk'] },
    });
    expect(await run.step('probe')).toEqual([
      'probe failed',
      expect.stringContaining('Add `t.name: [latin1, gbk]`'),
    ]);
    await run.load();
    expect(await to.sql('select count(*), (select count(*) from perennial.quarantine) from t')).toEqual([
      '8192|1',
    ]);
  });

  test('foreign keys that ignore case, accents and trailing spaces still join', async () => {
    const { from, to, run } = await drafted(`
      create table unit (code varchar(8) primary key) collate utf8mb4_general_ci;
      create table line (id int primary key, unit varchar(8), foreign key (unit) references unit (code)) collate utf8mb4_general_ci;
      insert into unit values ('PCS'), ('Set'), ('Box');
      insert into line values (1, 'PCS'), (2, 'pcs'), (3, 'PCS ');
      create table pack (unit varchar(8), size int, primary key (unit, size), foreign key (unit) references unit (code)) collate utf8mb4_general_ci;
      create table price (unit varchar(8), size int, n int, primary key (unit, size), foreign key (unit, size) references pack (unit, size)) collate utf8mb4_general_ci;
      insert into pack values ('pcs', 10), ('BOX', 1); insert into price values ('pcs', 10, 0)`);
    expect(run.plan.source).toMatchObject({ parentSpelling: ['line.unit', 'pack.unit', 'price.unit'] });
    expect(await run.rehearse()).toEqual([]);
    await goLive(run, () =>
      from.sql(
        "insert into line values (4, 'sét'); delete from pack where size = 1; delete from unit where code = 'box'; update price set n = 1",
      ),
    );
    expect(await to.sql('select code from line join unit on code = line.unit order by id')).toEqual([
      'PCS',
      'PCS',
      'PCS',
      'Set',
    ]);
    expect(await to.sql('select * from pack natural left join price')).toEqual(['PCS|10|1']);
    expect(await to.sql('select code from unit order by 1')).toEqual(['PCS', 'Set']);
    await to.sql('update price set n = 2');
    await replicateBack(run);
    expect(await from.sql('select * from price')).toEqual(['pcs|10|2']);
  });

  test('ZEROFILL codes keep their zeros, the loss in a key is named, and JSON goes back by value', async () => {
    const { from, to, run } = await drafted(`
      create table product (id int(6) zerofill primary key, gtin bigint(14) zerofill);
      insert into product values (5, 1), (6, 2), (7, 6901234567892), (8, 6901234567885);
      create table quote (id int primary key, terms json); insert into quote values (1, '{}')`);
    expect(await findingsOf(run.plan, [from, to], 'target.note')).toEqual([
      expect.stringMatching(/^notice: .* leading zeros: product.id.$/),
    ]);
    await goLive(run, () =>
      from.sql('update product set gtin = 6901234567878 where id = 8; delete from product where id = 5'),
    );
    await to.sql(`insert into product values (9, 42); delete from product where id = 6;
      insert into quote values (2, '{"price": 12.50}'); update quote set terms = '[1e2, 1.00, 1e22, "1.0"]' where id = 1`);
    await replicateBack(run);
    for (const { sql } of [from, to])
      expect(await sql('select id + 0, gtin from product order by id')).toEqual([
        '7|06901234567892',
        '8|06901234567878',
        '9|00000000000042',
      ]);
    expect(await from.sql("select json_extract(terms, '$.price') = 12.5 from quote where id = 2")).toEqual([
      '1',
    ]);
    // MySQL rounds this to a double, which is a real loss.
    await to.sql("update quote set terms = '0.12345678901234567890123'");
    expect((await run.step('applyReverse', 'checkReverse')).length > 0).toBe(!isMariadb);
  });
});
