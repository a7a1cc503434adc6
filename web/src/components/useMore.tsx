// Shows a long list that is already here a piece at a time.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button } from './Button';
import { outcomeProps } from './Notice';

const piece = 30;

export function useMore<T>(rows: T[]): { shown: T[]; more: ReactNode } {
  const [count, setCount] = useState(piece);
  const more =
    rows.length > count ? (
      <div>
        <Button onClick={() => setCount(count + piece)}>{t`Show more`}</Button>
      </div>
    ) : (
      count > piece && <p {...outcomeProps}>{t`That is all there is.`}</p>
    );
  return { shown: rows.slice(0, count), more };
}
