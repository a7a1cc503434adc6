// The short pages of one show or production, and the sidebar that leads to them.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import sidebar from '@/components/Sidebar.module.css';
import { Link, useLocation } from '@/lib/router';
import css from './Sections.module.css';

export interface Tab {
  name: string; // in the address, as `?tab=`
  label: string;
  content: ReactNode;
  isForm?: boolean; // it stays mounted once it was opened, so that nothing typed is lost
}

export interface Shortcut {
  to: string;
  label: string;
}

interface Props {
  label: string;
  /** An address that names no tab opens the first. */
  tabs: (Tab | false)[];
  shortcuts: (Shortcut | false)[];
  /** They stand above every tab. */
  children: ReactNode;
}

export function Sections({ label, children, ...props }: Props): ReactNode {
  const { path, search } = useLocation();
  const tabs = props.tabs.filter((tab) => tab !== false);
  const shortcuts = props.shortcuts.filter((shortcut) => shortcut !== false);
  const current = tabs.find(({ name }) => name === search.get('tab')) ?? tabs[0];
  const [opened, setOpened] = useState<string[]>([]);
  if (current?.isForm && !opened.includes(current.name)) setOpened([...opened, current.name]);
  return (
    <div className={css.sections}>
      <nav className={`${sidebar.links} ${css.tabs}`} aria-label={label}>
        {tabs.map((tab) => (
          <Link
            key={tab.name}
            to={`${path}?tab=${tab.name}`}
            aria-current={tab === current ? 'page' : undefined}
          >
            {tab.label}
          </Link>
        ))}
      </nav>
      <div className={css.content}>
        {children}
        {tabs
          .filter((tab) => tab === current || opened.includes(tab.name))
          .map((tab) => (
            <div key={tab.name} className={css.content} hidden={tab !== current}>
              {tab.content}
            </div>
          ))}
      </div>
      <nav className={sidebar.links} aria-label={t`Go to`}>
        <p className={sidebar.group}>{t`Go to`}</p>
        {shortcuts.map((shortcut) => (
          <Link key={shortcut.to} to={shortcut.to}>
            {shortcut.label}
          </Link>
        ))}
      </nav>
    </div>
  );
}
