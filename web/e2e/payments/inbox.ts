// The mail that a shop sends during one test.
import { onTestFinished } from 'vitest';
import type { CurrentUser } from '../../src/lib/schema';
import { Inbox } from '../support/mail';
import type { Caller, Settings } from './shop';

export async function openInbox(): Promise<{ inbox: Inbox; mail: Settings }> {
  const inbox = await Inbox.start();
  onTestFinished(() => inbox.stop());
  return { inbox, mail: Object.fromEntries(inbox.args().flatMap((argument) => (argument === '--set' ? [] : [argument.split('=')]))) as Settings };
}

export const addressOf = async ({ caller }: { caller: Caller }): Promise<string> => (await caller.ok<{ currentUser: CurrentUser }>('GET', '/api/users/currentuser')).currentUser.email ?? '';
