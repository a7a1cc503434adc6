// Runs on a seller's site as /embed.js, and gives the shop's frames the height of their content.
import type { FrameMessage } from './embedded';

window.addEventListener('message', ({ source, data }: MessageEvent<FrameMessage | null>) => {
  const frames = document.querySelectorAll<HTMLIFrameElement>('iframe[data-usher]');
  const frame = [...frames].find(({ contentWindow }) => contentWindow === source);
  if (!frame) return;
  if (typeof data?.usherHeight === 'number') frame.style.height = `${data.usherHeight}px`;
  if (data?.usherTurned && frame.getBoundingClientRect().top < 0) frame.scrollIntoView();
});

// A frame that was ready before this script is asked to say its height again.
for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[data-usher]'))
  frame.contentWindow?.postMessage('usher', new URL(frame.src).origin);
