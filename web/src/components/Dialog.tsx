// A modal dialog. It is open for as long as it is rendered.
import { t } from '@lingui/core/macro';
import { Content, Root, Title } from '@radix-ui/react-dialog';
import { type ReactNode, useState } from 'react';
import { Button } from './Button';
import css from './Dialog.module.css';

interface Props {
  title: string;
  closeLabel?: string;
  onClose: () => void;
  children: ReactNode;
}

export function Dialog({ title, closeLabel, onClose, children }: Props): ReactNode {
  const [opener] = useState(document.activeElement);
  // The library's own overlay adds a style element, which the security policy forbids.
  return (
    <Root open onOpenChange={onClose}>
      <div className={css.overlay}>
        <Content
          className={css.dialog}
          aria-describedby={undefined}
          onInteractOutside={(event) => event.preventDefault()}
          onCloseAutoFocus={() => opener instanceof HTMLElement && opener.focus()}
        >
          {/* It comes first, so the focus never starts on a command that cannot be undone. */}
          <header>
            <Title>{title}</Title>
            <Button onClick={onClose}>{closeLabel ?? t`Close`}</Button>
          </header>
          {children}
        </Content>
      </div>
    </Root>
  );
}
