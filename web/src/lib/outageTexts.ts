export const outageTexts = {
  title: 'Some shows and tickets are missing',
  body: 'A part of the shop cannot be reached, so lists are incomplete. Your account may be affected too. The rest will appear by itself.',
};
