import type { Routes } from '../../deps.ts';
import { readRoutes } from './read.ts';
import { writeRoutes } from './write.ts';

export const documentRoutes: Routes[] = [readRoutes, writeRoutes];
