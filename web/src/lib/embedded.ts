// Whether this page is the shop within a frame on a seller's own site.
export const embed_path = '/embed/';

export const isEmbedded = (): boolean => window.location.pathname.startsWith(embed_path);

/** What the framed page tells the script on the seller's site (embedScript.ts). */
export interface FrameMessage {
  usherHeight?: number;
  usherTurned?: boolean; // it shows another page
}
