/** The blockers that keep a release from further sites. A person passes one by accepting its finding. */

export const waveBlockerStep = (wave: number): string => `wave ${wave}`;

/** No site has been upgraded yet, and later waves are waiting. */
export const pilotFinding = 'pilot';

/** A wave has more failed sites than it allows, or was rolled back. */
export const waveFinding = (wave: number): string => `wave.${wave}`;

export const isAboutSites = ({ finding = '' }: { finding?: string | undefined }): boolean =>
  finding === pilotFinding || /^wave\.\d+$/.test(finding);
