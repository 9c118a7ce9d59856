/** The pages at `/prevention?tab=`, which the menu lists under several entries. Each is loaded when it is opened. */

import type { Action } from '@perennial/domain/platform/access/matrix';
import { lazyRouteComponent } from '@tanstack/react-router';
import type { ComponentType } from 'react';

/** In the order in which they are shown. */
export const tabNames = [
  'status',
  'monitors',
  'availability',
  'interfaces',
  'healthChecks',
  'capacity',
  'backups',
  'drills',
  'reviews',
  'advisories',
  'customizations',
  'assessments',
] as const;
export type TabName = (typeof tabNames)[number];

export type Tab = { needs: Action; content: ComponentType; for?: 'vendor' | 'customer' };

export const tabs: { [Name in TabName]?: Tab } = {
  // Monitoring
  status: {
    needs: 'availability.read',
    content: lazyRouteComponent(() => import('../monitor/index.ts'), 'StatusTab'),
  },
  monitors: {
    needs: 'monitor.read',
    content: lazyRouteComponent(() => import('../monitor/index.ts'), 'MonitorsTab'),
  },
  availability: {
    needs: 'availability.read',
    content: lazyRouteComponent(() => import('../monitor/index.ts'), 'AvailabilityTab'),
  },
  interfaces: {
    needs: 'monitor.read',
    content: lazyRouteComponent(() => import('../monitor/index.ts'), 'InterfacesTab'),
  },
  // Health checks and customizations
  healthChecks: {
    needs: 'health-check.read',
    content: lazyRouteComponent(() => import('../health-check/index.ts'), 'HealthChecksTab'),
  },
  capacity: {
    needs: 'health-check.read',
    content: lazyRouteComponent(() => import('../capacity/index.ts'), 'CapacityTab'),
  },
  customizations: {
    needs: 'customization.read',
    content: lazyRouteComponent(() => import('../../delivery/customization/index.ts'), 'CustomizationsTab'),
  },
  assessments: {
    needs: 'assessment.read',
    content: lazyRouteComponent(() => import('../assessment/index.ts'), 'AssessmentsTab'),
  },
  // Recovery and security
  backups: {
    needs: 'recovery.read',
    content: lazyRouteComponent(() => import('../protection/index.ts'), 'BackupsTab'),
  },
  drills: {
    needs: 'recovery.read',
    content: lazyRouteComponent(() => import('../protection/index.ts'), 'DrillsTab'),
  },
  reviews: {
    needs: 'site-security.read',
    content: lazyRouteComponent(() => import('../protection/index.ts'), 'ReviewsTab'),
  },
  advisories: {
    needs: 'site-security.read',
    content: lazyRouteComponent(() => import('../protection/index.ts'), 'AdvisoriesTab'),
  },
};
