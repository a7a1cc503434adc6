export const words = {
  title: 'Your account',
  newPassword: 'New password',
  currentPassword: 'Current password',
  confirm: {
    title: 'Confirm your address',
    needed: 'Until you open the link that we mailed you, we send only a few mails a day, and tickets that are given to you may have no code.',
    resend: 'Send the link again',
    sent: 'Check your inbox. We send at most three links an hour.',
    done: 'Your address is confirmed.',
  },
  change: { title: 'Password', action: 'Change password', done: 'Your password is changed, and other devices are signed out.' },
  data: { title: 'Your data', body: 'Your account, orders, payments, listings and shows, as a JSON file.', action: 'Download your data', done: 'The file is complete.' },
  close: {
    title: 'Close the account',
    body: 'This cannot be undone. Your address and password are deleted, while records of your orders and sales remain. Unsold listings are withdrawn. Tickets that you hold stay valid, but you can no longer open them here, so download them first. You get no more mail, not even if a show is moved or cancelled, or a resale of yours is undone.',
    password: 'Password, to confirm',
    action: 'Close account for good',
  },
  forgot: {
    title: 'Forgot your password?',
    action: 'Send a reset link',
    done: 'If this address has an account, we have mailed it a link. The link works for one hour.',
    unavailable: 'This shop sends no mail, so it cannot reset passwords.',
  },
  reset: { title: 'Choose a new password', action: 'Set password', again: 'Request a new link' },
};
