#!/usr/bin/env node
import { readFileSync } from 'node:fs';
import { launch } from './launch.mjs';

// `perennial ticket open --help` only prints text, so it needs no particular Node.
const options = process.argv.slice(2).filter((arg) => arg.startsWith('-'));
const onlyHelp = process.argv.length === 2 || (options.length === 1 && ['--help', '-h'].includes(options[0]));

// Not an option of the program, which would take it from `contract show --version 3`.
if (process.argv.length === 3 && process.argv[2] === '--version') {
  const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'));
  process.stdout.write(`${version}\n`);
} else await launch('packages/cli/src/main.ts', { anyNode: onlyHelp });
