// The drawing that is being edited, with undo. The browser keeps it until it is saved.
import { useEffect, useState } from 'react';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { faultOf, type Lock } from './checks';
import type { Drawing } from './drawing';

const undo_steps_max = 100;

/** A drawing, and the tag of the stored plan that it began as. */
export interface Version {
  drawing: Drawing;
  tag: string;
}

interface History {
  base: Version;
  past: Drawing[];
  present: Drawing;
  future: Drawing[];
}

export interface Editing extends Version {
  opened: Drawing; // before the changes
  locks: Lock[];
  isChanged: boolean;
  /** Returns why the change was refused. */
  edit: (next: Drawing) => string | undefined;
  undo: (() => void) | undefined;
  redo: (() => void) | undefined;
  discard: () => void;
  /** The changes now apply to the stored plan with this tag. */
  rebase: (tag: string) => void;
  /** The server has the drawing now. */
  markSaved: () => void;
}

const historyOf = (base: Version): History => ({
  base,
  past: [],
  present: base.drawing,
  future: [],
});

/** Until something is changed, it follows `stored`. */
export function useDrawing(name: string, stored: Version, locks: Lock[]): Editing {
  const storage_name = `usher:drawing:${name}`;
  const [history, setHistory] = useState((): History => {
    const kept = readStored<Version>('local', storage_name);
    if (!kept) return historyOf(stored);
    const base = { drawing: stored.drawing, tag: kept.tag };
    return { base, past: [], present: kept.drawing, future: [] };
  });
  const { base, past, present, future } = history;
  const isChanged = present !== base.drawing;
  const [saved, setSaved] = useState<string>(); // the tag that this page's last save got
  const tag = saved ?? base.tag;
  if (!isChanged && base.tag !== stored.tag) {
    setHistory(historyOf(stored));
    setSaved(undefined);
  }
  useEffect(() => {
    if (isChanged) writeStored('local', storage_name, { drawing: present, tag: base.tag });
    else removeStored('local', storage_name);
  }, [storage_name, isChanged, present, base.tag]);

  const advance = (next: Drawing, rest: Drawing[]): void =>
    setHistory({
      base,
      past: [...past, present].slice(-undo_steps_max),
      present: next,
      future: rest,
    });
  const [earlier, later] = [past.at(-1), future[0]];
  return {
    drawing: present,
    tag,
    opened: base.drawing,
    locks,
    isChanged,
    edit(next) {
      const fault = faultOf(present, next, locks);
      if (!fault) advance(next, []);
      return fault;
    },
    undo:
      earlier &&
      (() =>
        setHistory({
          base,
          past: past.slice(0, -1),
          present: earlier,
          future: [present, ...future],
        })),
    redo: later && (() => advance(later, future.slice(1))),
    discard: () => advance(base.drawing, []),
    rebase: setSaved,
    markSaved() {
      removeStored('local', storage_name);
      setHistory(historyOf({ drawing: present, tag: base.tag }));
    },
  };
}
