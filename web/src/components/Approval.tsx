// In a shop that approves its sellers: what one who is not approved has to do.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ApiError } from '@/lib/api';
import { useSeller } from '@/lib/seller';
import { useConfig } from '@/lib/session';
import { ButtonLink } from './Button';
import { Notice } from './Notice';

const organisationLink = (): ReactNode => <ButtonLink to="/organisation">{t`Go to your organisation`}</ButtonLink>;

/** The action for the notice of a command that was refused for lack of approval. */
export const approvalAction = (error: unknown): ReactNode => error instanceof ApiError && error.errors[0]?.code === 'seller_not_approved' && organisationLink();

export function ApprovalNotice({ hasLink = true }: { hasLink?: boolean }): ReactNode {
  const { approved, name } = useSeller();
  if (!useConfig().sellersNeedApproval || approved) return null;
  return (
    <Notice tone="wait" title={name ? t`Waiting for the shop’s approval` : t`This shop approves its sellers`} actions={hasLink && !name && organisationLink()}>
      {name ? t`The operator has to approve your organisation before you can sell. You can prepare drafts meanwhile.` : t`Give your organisation a name to ask for approval. You can prepare drafts meanwhile.`}
    </Notice>
  );
}
