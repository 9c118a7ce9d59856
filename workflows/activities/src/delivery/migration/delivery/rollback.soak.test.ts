import { startOtherMysql } from '@perennial/connectors/testing/mysql';
import { describe } from 'vitest';
import { rollbackSuite } from './testing/rollback-suite.ts';

describe('MySQL 5.7', { timeout: 120_000 }, () => rollbackSuite(() => startOtherMysql('oldestMysql')));
