// The top of a buyer's page of a show or production: its picture, heading and description.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import type { Production, Show } from './api';
import css from './shows.module.css';

export function Presentation({ of: { picture, description, descriptionHtml, organizer }, children }: { of: Show | Production; children: ReactNode }): ReactNode {
  return (
    <div className={css.top}>
      {picture && (
        <a href={picture.large} aria-label={t`Enlarge the picture`}>
          <img className={css.picture} src={picture.small} alt="" fetchPriority="high" />
        </a>
      )}
      <div>
        {children}
        {/* The server has made this HTML from Markdown, with nothing that runs or loads. */}
        {descriptionHtml ? <div className="prose" dir="auto" dangerouslySetInnerHTML={{ __html: descriptionHtml }} /> : description && <p dir="auto">{description}</p>}
        {organizer && <p dir="auto">{t`Presented by ${organizer}`}</p>}
      </div>
    </div>
  );
}
