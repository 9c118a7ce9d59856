import type { Routes } from '../../deps.ts';
import { readRoutes } from './read.ts';
import { reviewRoutes } from './review.ts';
import { suggestionRoutes } from './suggest.ts';
import { writeRoutes } from './write.ts';

export const articleRoutes: Routes[] = [readRoutes, writeRoutes, reviewRoutes, suggestionRoutes];
