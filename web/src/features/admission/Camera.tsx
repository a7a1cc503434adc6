// Reads QR codes from the rear camera.
import { t } from '@lingui/core/macro';
import jsQR from 'jsqr';
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { Notice } from '@/components/Notice';
import css from './admission.module.css';

const frame_ms = 150;
const frame_width_max = 800;
// A code counts again only after it was out of view for this many frames.
const absent_frames_min = 15;

function codeIn(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | undefined {
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (!context || video.videoWidth === 0) return undefined;
  canvas.width = Math.min(video.videoWidth, frame_width_max);
  canvas.height = Math.round((video.videoHeight * canvas.width) / video.videoWidth);
  context.drawImage(video, 0, 0, canvas.width, canvas.height);
  return jsQR(context.getImageData(0, 0, canvas.width, canvas.height).data, canvas.width, canvas.height)?.data;
}

export function Camera({ onCode }: { onCode: (code: string) => void }): ReactNode {
  const video = useRef<HTMLVideoElement>(null);
  const [hasFailed, setHasFailed] = useState(false);
  const report = useEffectEvent(onCode);
  useEffect(() => {
    let isOn = true;
    const watch = async (): Promise<void> => {
      const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 } } });
      try {
        if (video.current) video.current.srcObject = stream;
        const canvas = document.createElement('canvas');
        const lastSeen = new Map<string, number>();
        for (let frame = 0; isOn && video.current; ++frame) {
          for (const [seen, at] of lastSeen) if (frame - at > absent_frames_min) lastSeen.delete(seen);
          const code = codeIn(video.current, canvas);
          if (code && !lastSeen.has(code)) report(code);
          if (code) lastSeen.set(code, frame);
          await new Promise((resolve) => setTimeout(resolve, frame_ms));
        }
      } finally {
        for (const track of stream.getTracks()) track.stop();
      }
    };
    watch().catch(() => setHasFailed(true));
    return () => void (isOn = false);
  }, []);
  if (hasFailed) return <Notice tone="bad">{t`The camera is not available. Allow it in the browser, and open this page over HTTPS.`}</Notice>;
  return <video ref={video} className={css.camera} aria-label={t`Camera view`} autoPlay muted playsInline />;
}
