// The languages of the page, each under its own name.
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { command } from '@/lib/api';
import { chooseLanguage, languages, languageTag } from '@/lib/language';
import { useCurrentUser } from '@/lib/session';
import css from './Shell.module.css';

const ownName = (language: string): string => new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;

export function LanguageChoice() {
  const user = useCurrentUser();
  const forMail = useMutation({ mutationFn: () => command('PUT', '/api/users/language', { body: { language: languageTag() } }) });
  const choose = useMutation({ mutationFn: chooseLanguage, onSuccess: () => user && forMail.mutate() });
  return (
    <div role="group" aria-label={t`Language`} className={css.languages}>
      {languages.map((language) => (
        <button key={language} type="button" lang={language} aria-pressed={language === i18n.locale} onClick={() => choose.mutate(language)}>
          {ownName(language)}
        </button>
      ))}
      {choose.isError && <span role="alert">{t`That language could not be loaded.`}</span>}
    </div>
  );
}
