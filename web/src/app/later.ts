// A component whose script is loaded when it is first shown.
import { type ComponentType, createElement, lazy } from 'react';
import { patiently } from '@/lib/patiently';

const reloaded = 'reloaded'; // the state of a place in the browser's history that was loaded again

// Somebody has just gone to a page that may be in the newer build alone. Once: while the nodes of a cluster
// are upgraded, the next one that is asked may have the older build.
function reloadOnce(error: unknown): Promise<never> {
  if (window.history.state === reloaded) throw error;
  window.history.replaceState(reloaded, '');
  window.location.reload();
  return new Promise(() => undefined);
}

/** The component that the script exports as `name`. */
export function later<Script, Name extends keyof Script>(load: () => Promise<Script>, name: Name): Script[Name] {
  return lazy(async () => ({ default: (await patiently(load).catch(reloadOnce))[name] as ComponentType })) as Script[Name];
}

/** Pages that may come with the document enter themselves here (scripts/earlyScripts.ts). */
export const earlyPages: Record<string, ComponentType<{ id: string }>> = {};

/** As `later`, but a page that is here already is in the first paint. */
export function early<Name extends string>(load: () => Promise<Record<Name, ComponentType<{ id: string }>>>, name: Name): ComponentType<{ id: string }> {
  let page: ComponentType<{ id: string }> | undefined;
  return (props) => createElement((page ??= earlyPages[name] ?? later(load, name)), props);
}
