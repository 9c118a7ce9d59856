/** The phases of an upgrade, and the gates that need signatures. */

export const upgradePhases = ['impact', 'rehearsal', 'approval', 'notice', 'rollout', 'review'] as const;

export type UpgradePhase = (typeof upgradePhases)[number];

export const upgradeGates = ['plan', 'pass-freeze', 'scratch', 'waiver'] as const;

export type UpgradeGate = (typeof upgradeGates)[number];
