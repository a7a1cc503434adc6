// Tells staff the verdict without a look at the screen: one high beep, or two low ones.
const signals = {
  admitted: { pitch_hz: 1_320, pattern_ms: [120] },
  refused: { pitch_hz: 220, pattern_ms: [220, 90, 220] }, // on, off, on
};
const volume = 0.15;

let audio: AudioContext | undefined;

/** Browsers allow sound only once it was asked for during a click or a key press. */
export function allowSound(): void {
  if (typeof AudioContext === 'undefined') return;
  audio ??= new AudioContext();
  audio.resume().catch(() => undefined);
}

export function signal(verdict: keyof typeof signals): void {
  const { pitch_hz, pattern_ms } = signals[verdict];
  if ('vibrate' in navigator) navigator.vibrate(pattern_ms);
  if (!audio) return;
  let at_s = audio.currentTime;
  for (const [index, ms] of pattern_ms.entries()) {
    if (index % 2 === 0) {
      const tone = new OscillatorNode(audio, { type: 'square', frequency: pitch_hz });
      tone.connect(new GainNode(audio, { gain: volume })).connect(audio.destination);
      tone.start(at_s);
      tone.stop(at_s + ms / 1000);
    }
    at_s += ms / 1000;
  }
}
