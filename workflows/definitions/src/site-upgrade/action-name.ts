import { type Display, translator } from '@perennial/domain/flow/display/rules';
import { stepName } from '@perennial/messages/upgrade-step';

/** The name of a site's action in Temporal UI. */
export const actionName = (name: string, display: Display): string =>
  translator(display)(stepName('zh-CN', name), name);
