import { expect, test } from 'vitest';
import { argumentsOf, OptionError, readOptions } from './options.ts';

test('nothing asked for: default ports, data kept, the demo left to the kind of store', () => {
  expect(readOptions([], {})).toEqual({ fresh: false, stories: true });
});

test('arguments after -- are read', () => {
  const argv = ['--port-base', '5000', '--fresh', '--no-demo', '--no-stories', '--dir', '/tmp/x'];
  const read = { portBase: 5000, fresh: true, demo: false, stories: false, dir: '/tmp/x' };
  expect(readOptions(argv, {})).toEqual(read);
});

test('npm start --port-base 5000 --fresh --no-demo: npm eats the switches and leaves the number', () => {
  const env = { npm_config_port_base: 'true', npm_config_fresh: 'true', npm_config_demo: '' };
  expect(readOptions(['5000'], env)).toEqual({ portBase: 5000, fresh: true, demo: false, stories: true });
});

test('npm start --port-base=5000 --demo=false', () => {
  const env = { npm_config_port_base: '5000', npm_config_demo: 'false' };
  expect(readOptions([], env)).toEqual({ portBase: 5000, fresh: false, demo: false, stories: true });
});

test('an argument wins over an npm switch', () => {
  expect(readOptions(['--port-base', '6000'], { npm_config_port_base: '5000' }).portBase).toBe(6000);
});

test('PORT and PERENNIAL_DATA apply unless a flag is given', () => {
  const env = { PORT: '5000', PERENNIAL_DATA: '/srv/a' };
  expect(readOptions([], env)).toMatchObject({ portBase: 5000, dir: '/srv/a' });
  expect(readOptions(['--port-base', '6000', '--data', 'b'], env)).toMatchObject({
    portBase: 6000,
    dir: 'b',
  });
});

test('a detached start passes every other option to the background process', () => {
  const options = { dir: '/x', portBase: 5000, fresh: true, demo: true, stories: false, runs: false };
  expect(readOptions(argumentsOf({ ...options, detach: true }), {})).toEqual(options);
});

test.each([
  [[], { PORT: 'http' }, /PORT must be/],
  [['--port-base', 'many'], {}, /whole number/],
  [['--port-base', '80'], {}, /1024/],
  [['--port-base', '65000'], {}, /64000/],
  [['--prot-base', '5000'], {}, /usage/],
  [['5000'], {}, /unexpected '5000'/],
  [[], { npm_config_port_base: 'true' }, /needs a number/],
])('%j is refused by name', (argv, env, message) => {
  expect(() => readOptions(argv, env)).toThrow(OptionError);
  expect(() => readOptions(argv, env)).toThrow(message);
});
