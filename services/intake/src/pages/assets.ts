/** What the pages load: the modules of `browser/` without their types, and the style sheet. No build step, no inline script. */

import { readdirSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { messages } from './browser/messages.ts';
import { messages as widgetMessages } from './browser/widget-messages.ts';

export type Asset = { name: string; type: string; text: () => string };

const folder = join(import.meta.dirname, 'browser');

const catalogues: Record<string, object> = { 'messages.ts': messages, 'widget-messages.ts': widgetMessages };

const sourceOf = (name: string): string =>
  name in catalogues
    ? `export const messages = ${JSON.stringify(catalogues[name])};`
    : readFileSync(join(folder, name), 'utf8');

export const assetOf = (name: string): Asset => {
  const source = sourceOf(name);
  if (name.endsWith('.css')) return { name, type: 'text/css; charset=utf-8', text: () => source };
  let script: string | undefined;
  // On demand, because the type stripper takes 25 MB.
  const text = (): string => {
    script ??= stripTypeScriptTypes(source);
    return script;
  };
  return { name, type: 'text/javascript; charset=utf-8', text };
};

export const readAssets = (): Asset[] =>
  readdirSync(folder)
    .filter((name) => /^[a-z-]+\.(ts|css)$/.test(name))
    .sort()
    .map(assetOf);
