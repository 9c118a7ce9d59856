import { type Display, translator } from '@perennial/domain/platform/flow/display/rules';
import { stepName } from '@perennial/messages/delivery/upgrade-step';

/** The name of a site's action in Temporal UI. */
export const actionName = (name: string, display: Display): string =>
  translator(display)(stepName('zh-CN', name), name);
