#!/usr/bin/env node
import { readFileSync } from 'node:fs';
import { launch } from './launch.mjs';

// Not an option of the program, which would take it from `contract show --version 3`.
if (process.argv.length === 3 && process.argv[2] === '--version') {
  const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'));
  process.stdout.write(`${version}\n`);
} else await launch('packages/cli/src/main.ts');
