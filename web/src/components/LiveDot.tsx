// Says that what stands beside it follows the server by itself.
import { t } from '@lingui/core/macro';
import { useLiveState } from '@/lib/liveState';
import css from './LiveDot.module.css';

const liveStates = () => ({ live: t`Live`, connecting: t`Connecting`, offline: t`Not live` });

export function LiveDot() {
  const live = useLiveState();
  return (
    <span className={css.dot} data-live={live}>
      {liveStates()[live]}
    </span>
  );
}
