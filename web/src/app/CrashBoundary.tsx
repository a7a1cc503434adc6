// A bug in one page must not leave an empty window.
import { t } from '@lingui/core/macro';
import { Component, type ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';

export class CrashBoundary extends Component<{ children: ReactNode }, { crashed: boolean }> {
  override state = { crashed: false };

  static getDerivedStateFromError() {
    return { crashed: true };
  }

  override render() {
    if (!this.state.crashed) return this.props.children;
    const reload = <Button onClick={() => window.location.reload()}>{t`Reload`}</Button>;
    return (
      <Notice tone="bad" title={t`This page tripped over itself.`} actions={reload}>
        {t`Reload it. Nothing you bought or listed is affected.`}
      </Notice>
    );
  }
}
