import { startOtherMysql } from '@perennial/connectors/testing/mysql';
import { describe } from 'vitest';
import { cutoverSuite } from './testing/cutover-suite.ts';

describe('MySQL 5.7', { timeout: 120_000 }, () => cutoverSuite(() => startOtherMysql('oldestMysql')));
