import type { Routes } from '../../api-deps.ts';
import { wecomCallbackRoutes } from './api/callback.ts';
import { wecomDomainFileRoute } from './api/domain-file.ts';

export const routes: Routes[] = [wecomCallbackRoutes, wecomDomainFileRoute];
