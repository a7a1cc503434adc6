// Tells the page that a part of it shows something that the server does not have yet.
import { useEffect } from 'react';

export type OnUnsaved = (isUnsaved: boolean) => void;

export function useUnsaved(isUnsaved: boolean, onUnsaved: OnUnsaved | undefined): void {
  useEffect(() => {
    onUnsaved?.(isUnsaved);
    return () => onUnsaved?.(false);
  }, [isUnsaved, onUnsaved]);
}
