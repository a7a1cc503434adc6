// The frame of every page: brand, navigation, who is signed in, house lights, and how the line is.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { leave } from '@/features/accounts/api';
import { useAccount } from '@/lib/account';
import { announce, onAnnounce } from '@/lib/announce';
import { isTransient } from '@/lib/api';
import { useLiveState } from '@/lib/liveState';
import { Link, navigate, useLocation, wayIn } from '@/lib/router';
import { useConfig, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { BrandMark, LightsIcon } from './Icons';
import { LanguageChoice } from './LanguageChoice';
import { BuyerNavigation } from './Navigation';
import type { Area, Route } from './routes';
import css from './Shell.module.css';
import { useTheme } from './theme';
import { TestMoneyNote } from './TestMoneyNote';
import { useFocusKept, useFocusOnNavigation } from './useFocus';

export function Shell({ routes, area, notice, sidebar, children }: { routes: Route[]; area: Area; notice: ReactNode; sidebar: ReactNode; children: ReactNode }) {
  const shop = useShop();
  const { path } = useLocation();
  useFocusOnNavigation(path);
  useFocusKept();
  return (
    <div className={css.shell} data-area={area}>
      <div>
        <a className={css.skip} href="#content">
          {t`Skip to the content`}
        </a>
        <header className={css.header}>
          <div className={`${css.inner} ${css.top}`}>
            <Link to="/" className={css.brand} aria-label={t`${{ name: shop.name }}: tickets for sale`}>
              {shop.versions.logo ? <img alt="" src={`/api/shop/logo?v=${shop.versions.logo}`} /> : <BrandMark />}
              <span data-long={shop.name.length > 10}>{shop.name}</span>
            </Link>
            {area === 'buyer' && <BuyerNavigation routes={routes} />}
            <Account />
          </div>
        </header>
        <LineBanner />
        <Announcer />
      </div>
      <div className={`${css.inner} ${css.workspace}`}>
        {sidebar}
        <main id="content" lang={area === 'operator' ? 'en' : undefined} tabIndex={-1} className={css.main}>
          {notice}
          {children}
        </main>
      </div>
      <Footer />
    </div>
  );
}

function Account() {
  const user = useCurrentUser();
  const client = useQueryClient();
  const signOut = useMutation({
    mutationFn: () => leave(client),
    onSuccess: () => {
      navigate('/');
      announce(t`You have been signed out`);
    },
    // That page says so, and tries again; but not for whoever else it is by now.
    onError: (error) => isTransient(error) && navigate('/auth/signout'),
  });
  const [theme, toggle] = useTheme();
  return (
    <div className={css.account}>
      <button
        type="button"
        className={css.icon}
        onClick={toggle}
        aria-label={theme === 'dark' ? t`Turn the house lights on` : t`Turn the house lights off`}
        title={t`House lights`}
      >
        <LightsIcon on={theme === 'light'} />
      </button>
      {user && (
        <>
          <Link to="/account" className={css.email} title={t`Signed in as ${{ email: user.email ?? user.id }}`} dir="auto">
            {user.email}
          </Link>
          <Button busy={signOut.isPending} onClick={() => signOut.mutate()}>
            {t`Sign out`}
          </Button>
        </>
      )}
      {user === null && (
        <span className={css.wideOnly}>
          <ButtonLink look="primary" to={wayIn('signup')}>
            {t`Sign up`}
          </ButtonLink>
        </span>
      )}
    </div>
  );
}

const patience_ms = { offline: 1_200, connecting: 8_000 }; // a blink of the line is nobody's concern, and beginning takes time
const good_news_ms = 2_500;

function LineBanner() {
  const live = useLiveState();
  const [shown, setShown] = useState<'none' | 'away' | 'back'>('none');
  const wasAway = useRef(false);
  useEffect(() => {
    if (live === 'live') {
      if (!wasAway.current) return;
      wasAway.current = false;
      setShown('back');
      const timer = setTimeout(() => setShown('none'), good_news_ms);
      return () => clearTimeout(timer);
    }
    if (wasAway.current) {
      setShown('away');
      return;
    }
    const timer = setTimeout(() => {
      wasAway.current = true;
      setShown('away');
    }, patience_ms[live]);
    return () => clearTimeout(timer);
  }, [live]);

  const text = shown === 'none' ? '' : shown === 'away' ? t`Live updates have stopped. What you see may be out of date; it will catch up by itself.` : t`Reconnected, and up to date.`;
  return (
    <div className={css.banner} data-tone={shown === 'back' ? 'good' : 'plain'} role="status">
      {text && (
        <div className={css.inner}>
          <p>
            <span className={css.pulse} aria-hidden="true" />
            <span>{text}</span>
          </p>
        </div>
      )}
    </div>
  );
}

/** The one live region that is always there (lib/announce.ts). */
function Announcer() {
  const [said, setSaid] = useState({ text: '', times: 0 });
  useEffect(() => onAnnounce((text) => setSaid(({ times }) => ({ text, times: times + 1 }))), []);
  return (
    <p className="visually-hidden" role="status">
      {said.text + (said.times % 2 ? '\u00a0' : '')}
    </p>
  );
}

function ControlRoomLink(): ReactNode {
  return (
    <p>
      <Link to="/operator">{t`Control room`}</Link>
    </p>
  );
}

function OperatorsLink(): ReactNode {
  return useAccount()?.operator && <ControlRoomLink />;
}

function Footer() {
  const { email, phone, versions, sendsMail } = useShop();
  const { singleVenue } = useConfig();
  return (
    <footer className={css.footer}>
      <div className={css.inner}>
        <p>{email ? <a href={`mailto:${email}`}>{email}</a> : t`No ticket is ever sold twice.`}</p>
        {phone && <p>{phone}</p>}
        {versions.imprint && <Link to="/imprint">{t`Imprint`}</Link>}
        {versions.terms && <Link to="/terms">{t`Terms`}</Link>}
        {versions.privacy && <Link to="/privacy">{t`Privacy`}</Link>}
        <TestMoneyNote />
        {sendsMail && <Link to="/auth/link">{t`Find my tickets`}</Link>}
        <p>
          <Link to="/account">{t`Your account`}</Link>
        </p>
        {singleVenue ? <OperatorsLink /> : <ControlRoomLink />}
        <LanguageChoice />
      </div>
    </footer>
  );
}
