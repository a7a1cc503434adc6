// The names of a show's stages.
import { t } from '@lingui/core/macro';

export const showStates = () => ({
  draft: t`Draft`,
  scheduled: t`On sale soon`,
  on_sale: t`On sale`,
  stopped: t`Sale stopped`,
  ended: t`Sale ended`,
  cancelled: t({ message: 'Cancelled', context: 'show' }),
});
