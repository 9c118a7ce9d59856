import { z } from 'zod';
import { closed } from '../../input/closed.ts';
import { notWindowsPath } from '../../input/not-windows.ts';
import { rule } from '../../input/rule.ts';
import { databaseEngines } from './rules.ts';

const names = z.array(z.string().trim().min(1).max(1_000)).max(5_000).optional();

const dataNames = closed({ tables: names, columns: names, files: names });

export const mayChange = closed({
  ...dataNames.shape,
  rowsAdded: names,
  rowsChanged: names,
  rowsDeleted: names,
  rowsReplaced: names,
  definitions: names,
  objects: names,
});

const folder = notWindowsPath
  .max(1_000)
  .regex(/^[^\0\n]*[^/\0\n]$/, rule('site.folder'))
  .refine((path) => !/(^|\/)\.{1,2}(\/|$)/.test(path), rule('site.folderDots'));

const patterns = z.array(z.string().trim().min(1).max(300)).max(200).optional();

export const cover = closed({ databases: patterns, links: patterns, files: patterns });

export const exclusions = closed({ ...cover.shape, accounts: patterns, jobs: patterns, objects: patterns });

export const siteData = closed({
  engine: z.enum(databaseEngines).optional(),
  folders: z.array(folder).max(20).optional(),
  volatile: dataNames.optional(),
  cover: cover.optional(),
});
