/** What a seed decides about a site: its server, settings, client, privileges, reader, fault, hazard, TLS mode and agent outage. */
import { dirname } from 'node:path';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startMysql, startOtherMysql } from '@perennial/connectors/testing/mysql';
import { startPostgres, startSystemPostgres, systemPostgres } from '@perennial/connectors/testing/postgres';
import { ensureProgram } from '@perennial/devstack/programs';
import { pick, seeded } from '@perennial/testkit/random';

const twoPhase = ['-c', 'max_prepared_transactions=1'];
const binOf = (key) => async () => dirname(await ensureProgram(key));

/** `clients` are those that the manual supports for the server. `bin` returns the folder of its own. */
export const versions = {
  'system PostgreSQL': {
    start: () => startSystemPostgres(twoPhase),
    bin: () => systemPostgres,
    clients: ['system PostgreSQL'],
  },
  'PostgreSQL 18': {
    start: () => startPostgres(twoPhase),
    bin: binOf('postgres'),
    clients: ['PostgreSQL 18'],
  },
  'MariaDB': { start: startMariadb, bin: () => '/usr/bin', clients: ['MariaDB'] },
  'MySQL 5.7': {
    start: () => startOtherMysql('oldestMysql'),
    bin: binOf('oldestMysql'),
    clients: ['MySQL 5.7', 'MySQL 8.4'],
  },
  'MySQL 8.4': {
    start: () => ensureProgram('mysql').then(() => startMysql(['--log-bin-trust-function-creators'])),
    bin: binOf('mysqlClient'),
    clients: ['MySQL 8.4'],
  },
  'MySQL 9.6': {
    start: () => startOtherMysql('newestMysql'),
    bin: binOf('newestMysql'),
    clients: ['MySQL 9.6'],
  },
};

export const serversOf = {
  postgresql: ['system PostgreSQL', 'PostgreSQL 18'],
  mysql: ['MariaDB', 'MySQL 5.7', 'MySQL 8.4', 'MySQL 9.6'],
};

/** Each setting's probability, and its values. MySQL 5.7 has latin1 by default. */
const settingsOf = {
  postgresql: {
    client_encoding: [0.6, 'GBK', 'LATIN1', 'SQL_ASCII', 'GB18030'],
    TimeZone: [0.6, 'Asia/Shanghai', 'America/St_Johns'],
    DateStyle: [0.4, 'SQL, DMY', 'German', 'Postgres, MDY'],
    IntervalStyle: [0.4, 'sql_standard', 'iso_8601'],
    extra_float_digits: [0.4, 0, -5],
    bytea_output: [0.3, 'escape'],
    standard_conforming_strings: [0.25, 'off'],
    default_transaction_isolation: [0.3, 'repeatable read', 'serializable'],
    xmloption: [0.25, 'document'],
    array_nulls: [0.15, 'off'],
    transform_null_equals: [0.15, 'on'],
  },
  mysql: {
    init_connect: [
      0.7,
      'SET NAMES utf8',
      'SET NAMES utf8',
      'SET NAMES utf8mb4',
      'SET NAMES gbk',
      'SET autocommit = 0',
    ],
    character_set_server: [0.3, 'latin1', 'gbk'],
    autocommit: [0.4, 0],
    time_zone: [0.6, '+08:00', '-03:30'],
    sql_mode: [0.6, '', 'ANSI', 'TRADITIONAL', 'NO_BACKSLASH_ESCAPES', 'ANSI_QUOTES,PAD_CHAR_TO_FULL_LENGTH'],
    group_concat_max_len: [0.2, 64],
    sql_select_limit: [0.1, 5],
  },
};

/** As the site's journal names them, except for `start`. */
const forward = [
  'backup',
  'restore-check',
  'drain',
  'stop',
  'hold-sessions',
  'snapshot',
  'install',
  'migrate',
  'start',
];

/** `objects` damages every object without an error. `silent` and `sick` are found by the comparison and the health check. */
const faults = [
  { step: 'stop', kind: 'error' },
  { step: 'install', kind: 'damage' },
  { step: 'migrate', kind: 'byHand' },
  { step: 'migrate', kind: 'objects' },
  { step: 'migrate', kind: 'damage', isSecond: true },
  { step: 'migrate', kind: 'silent', isSecond: true },
  { step: 'start', kind: 'damage' },
  { step: 'start', kind: 'sick' },
];

const drawOutage = (random, fault) => {
  const steps = fault ? forward.slice(0, forward.indexOf(fault.step) + 1) : forward;
  const orders = steps.map((step) => ({ step, direction: 'run' }));
  const rollback = [
    { step: 'site.copy', direction: 'run' },
    { step: 'snapshot', direction: 'undo' },
  ];
  // The migration is the one step whose repetition shows.
  const groups = [orders, orders, orders.filter(({ step }) => step === 'migrate')];
  if (fault && steps.includes('snapshot')) groups.push(rollback);
  const order = pick(
    random,
    pick(
      random,
      groups.filter((group) => group.length > 0),
    ),
  );
  return { ...order, outlastsStep: ['install', 'migrate'].includes(order.step) && random() < 0.5 };
};

const hazardsOf = {
  postgresql: ['prepared', 'undecided'],
  mysql: ['prepared', 'undecided', 'definer', 'backup'],
};

/** The first two work without a certificate. MySQL 8 and newer make one that is signed by nobody. */
const tlsOf = {
  postgresql: ['', '?sslmode=disable', '?sslmode=verify-full'],
  mysql: ['', '?ssl-mode=disabled', '?ssl-mode=REQUIRED', '?ssl-mode=VERIFY_IDENTITY'],
};

/** A site that `isSound` meets the manual's requirements, so only its `fault` may keep it from being upgraded. */
export const drawSite = ({ name }, seed) => {
  const random = seeded(seed * 1_000 + name.length);
  const server = serversOf[name][seed % serversOf[name].length];
  const { clients } = versions[server];
  const client = pick(random, random() < 0.75 ? clients : serversOf[name]);
  const settings = Object.fromEntries(
    Object.entries(settingsOf[name])
      .filter(([, [probability]]) => random() < probability)
      .map(([setting, [, ...values]]) => [setting, pick(random, values)]),
  );
  const mayHold = random() < 0.5;
  // Without PROCESS, an account of MySQL cannot tell which of its sessions has a transaction.
  const harmless = name === 'mysql' ? 'finished' : 'own';
  const reader = random() < 0.1 ? 'administrator' : mayHold || random() < 0.15 ? 'other' : harmless;
  const fault = random() < 0.5 ? pick(random, faults) : undefined;
  const mayEndReader = reader === harmless || (reader === 'other' && mayHold);
  const hazard = random() < 0.25 ? pick(random, hazardsOf[name]) : undefined;
  const tls = random() < 0.25 ? pick(random, tlsOf[name].slice(1)) : '';
  const connects = tlsOf[name].indexOf(tls) < 2 || (tls.endsWith('REQUIRED') && /MySQL [89]/.test(server));
  return {
    id: `${name[0]}${seed}x`,
    random,
    seed,
    server,
    client,
    settings,
    mayHold,
    reader,
    fault,
    hazard,
    tls,
    outage: drawOutage(random, fault),
    isSound: clients.includes(client) && mayEndReader && !settings.sql_select_limit && !hazard && connects,
  };
};
