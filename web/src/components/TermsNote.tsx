// Stands beside a button whose request sends the version of the terms.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { useShop } from '@/lib/shop';

export function TermsNote(): ReactNode {
  const { terms } = useShop().versions;
  if (!terms) return null;
  return (
    <p className="soft">
      <a href={`/terms?version=${terms}`} target="_blank" rel="noreferrer">{t`By ordering, you accept the shop’s terms.`}</a>
    </p>
  );
}
